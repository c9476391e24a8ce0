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
    refused 2 "cannot contain credentials; use --user and --password-env" rejoin init --hosts http://a:b@127.0.0.1:1
    refused 3 "error: cluster.tls.ca: none.crt: No such file" rejoin init "${hosts[@]}" --set cluster.tls.ca=none.crt
}

@test "the name of a time in reports leads to its name in options" {
    refused 2 "--metric: unknown metric 'full recovery'; did you mean 'redundancy'?" \
        rejoin summary "$recorded" --metric 'full recovery'
    refused 2 "--require: unknown metric 'Stable master'; did you mean 'lasting'?" \
        rejoin gate "$recorded" --require 'Stable master.max<5s'
    rejoin help selection | grep -E '^  usable +failover: time from the fault until'
    [ "$(rejoin summary "$recorded" --metric failover,green)" = "$(rejoin summary "$recorded" --metric usable,redundancy)" ]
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
    rejoin gate a.sqlite --require "$(cut -d "'" -f 2 <<< "$stderr")"
}

@test "every verb that wants a recording recognizes an archive" {
    rejoin archive "$recorded" -o a.tar.gz
    for verb in summary compare page workbook gate archive list metrics heal "sign --name me --comment x" \
        "merge all.sqlite" "export --to folder"; do
        # shellcheck disable=SC2086 # several words
        refused 3 "error: a.tar.gz: compressed, not a rejoin recording; if it is an archive, unpack it" rejoin $verb a.tar.gz
    done
}
