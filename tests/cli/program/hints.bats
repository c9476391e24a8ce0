#!/usr/bin/env bats
# The hint after a mistake leads to what the user wanted.
# shellcheck disable=SC2154 # recorded is set by files_common, stderr by run
load ../common/files_common.bash

@test "an option of curl leads to ours, if the verb has one" {
    refused 2 "unknown option --cacert; did you mean --ca?" rejoin init --cacert http_ca.crt
    refused 2 "unknown option -k; did you mean --insecure?" rejoin check -k
    refused 2 "unknown option -u; did you mean --user?" rejoin export -u me:hunter2
    [[ $stderr != *hunter2* ]]
    refused 2 "unknown option -k" rejoin summary -k
    [[ $stderr != *insecure* ]]
}

@test "an error names the option that was typed, not the key that it sets" {
    local verb hosts=(--hosts 127.0.0.1:1)
    for verb in init check run watch; do
        refused 3 "error: --ca: none.crt: No such file" rejoin "$verb" "${hosts[@]}" --ca none.crt
        refused 3 "error: --user and --password-env: environment variable NOT_SET is not set" \
            rejoin "$verb" "${hosts[@]}" --user me --password-env NOT_SET
    done
    refused 3 "error: --api-key-file: none: No such file" rejoin init "${hosts[@]}" --api-key-file none
    refused 2 "cannot contain credentials; use --user and --password-env" rejoin init --hosts http://a@127.0.0.1:1
    refused 3 "error: cluster.tls.ca: none.crt: No such file" rejoin init "${hosts[@]}" --set cluster.tls.ca=none.crt
}

@test "the name of a time in reports leads to its name in options" {
    refused 2 "--metric: unknown metric 'full recovery'; did you mean 'redundancy'?" \
        rejoin summary "$recorded" --metric 'full recovery'
    refused 2 "'Stable master': did you mean 'lasting'?" \
        rejoin gate "$recorded" --require 'Stable master.max<5s'
    refused 2 "'stable_master': did you mean 'lasting'?" \
        rejoin gate "$recorded" --require 'stable_master.max<5s'
    refused 2 "'rejoin of all': did you mean 'rejoin_all'?" rejoin gate "$recorded" --require 'rejoin of all.max<5s'
    refused 2 "'failovr': did you mean 'failover'?" rejoin gate "$recorded" --require 'failovr.max<5s'
    local plan=$BATS_TEST_DIRNAME/../../../data/plans/demo.yml
    refused 2 "'stable_master': did you mean 'lasting'?" rejoin check "$plan" --set 'study.require=stable_master.max<5s'
    refused 2 "'not green': did you mean 'not_green'?" rejoin check "$plan" --set 'study.metric=not green'
    rejoin help selection | grep -E '^  usable +failover: time from the fault until'
    [ "$(rejoin summary "$recorded" --metric failover,green)" = "$(rejoin summary "$recorded" --metric usable,redundancy)" ]
}

@test "a count is not mistaken for the time that reports call by the same words" {
    local count
    for count in slow_searches partial_searches failed_searches failed_checks failed_checks.queue; do
        run rejoin gate "$recorded" --require "$count=0"
        [ "$status" -eq 6 ]
    done
    refused 2 "expected <, <=, >, >= or =" rejoin gate "$recorded" --require slow_searches
}

@test "the help that an error names has what the error promises" {
    for wanted in metric=usable from=process_gone by=fault; do
        refused 2 "'rejoin help " rejoin summary "$recorded" "--${wanted%=*}" weather
        rejoin help "$(grep -oP 'rejoin help \K\w+' <<< "$stderr")" | grep -w "${wanted#*=}"
    done
}

@test "gate proposes a requirement that three trials can decide" {
    make_drill a.sqlite --trials 3
    refused 2 "add --require, e.g. --require '" rejoin gate a.sqlite
    rejoin gate a.sqlite --require "$(cut -s -d "'" -f 2 <<< "$stderr")"
}

@test "every verb that wants a recording recognizes an archive" {
    rejoin archive "$recorded" -o a.tar.gz
    for verb in summary compare page workbook gate archive list metrics heal "sign --name me --comment x" \
        "merge all.sqlite" "export --to folder"; do
        # shellcheck disable=SC2086 # several words
        refused 3 "error: a.tar.gz: compressed, not a rejoin recording; if it is an archive, unpack it" rejoin $verb a.tar.gz
    done
}

@test "a published recording that is still compressed gets the command that unpacks it" {
    cp "$BATS_TEST_DIRNAME/../../../data/studies/rebuild/recordings/default-rate.sqlite.xz" a.sqlite.xz
    refused 3 "error: a.sqlite.xz: compressed with xz; unpack it with 'xz -dk'" rejoin verify a.sqlite.xz
    xz -dk a.sqlite.xz
    rejoin verify a.sqlite
}

@test "a mistake in the command line gets the usage line, and one in a plan does not" {
    refused 2 $'\nusage: rejoin heal RECORDING' rejoin heal --db a.sqlite
    refused 2 $'\nusage: rejoin watch ' rejoin watch 127.0.0.1:1 --for ever
    refused 2 $'\nusage: rejoin COMMAND' rejoin fly
    echo 'trials: [' > bad.yml
    refused 2 "bad.yml:" rejoin check bad.yml
    [[ $stderr != *usage:* ]]
}

@test "an address needs no --hosts, but a plan's name is never taken for one" {
    for verb in init check watch; do
        for address in 127.0.0.1:1 localhost:1/ '[::1]:1' HTTP://127.0.0.1:1 127.0.0.1:1,127.0.0.2:1; do
            refused 3 "error: http://" rejoin "$verb" "$address"
        done
    done
    for name in dril.yml drill.ymk drill drill.yml:12 plans/a:1 me@home.yml localhost.yml 'localhost 2.yml' 2027; do
        refused 2 "$name: cannot read the plan: No such file" rejoin check "$name"
    done
    refused 2 "expected an address" rejoin watch drill.yml
    refused 3 "error: http://es1.invalid:9200" rejoin init es1.invalid
    refused 2 "if you meant a node, use --hosts es1" rejoin check es1
    refused 2 "write a plan with 'rejoin init'" rejoin run 127.0.0.1:1
    echo 'trials: [' > 127.0.0.1:1
    refused 2 "error: 127.0.0.1:1:" rejoin check 127.0.0.1:1
    refused 2 "got the file" rejoin init 127.0.0.1:1
}

@test "a password in an address is not printed, wherever it is typed" {
    for password in QQ QQ@QQ QQ/QQ "QQ' QQ" 'QQ@QQ,QQ' 'QQ://QQ:QQ' '1#QQ?QQ=QQ' \$QQ; do
        for address in {,https://}"me:$password@127.0.0.1:1"; do
            for words in "" init check run "watch --hosts" summary "check a.yml" "init 127.0.0.1:1 --ca"; do
                # shellcheck disable=SC2086 # several words
                rejoin $words "$address" 2>> said || true
            done
        done
    done
    [ "$(grep -c error: said)" -eq 128 ]
    run grep -i QQ said
    [ -z "$output" ]
}
