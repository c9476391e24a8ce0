#!/usr/bin/env bats
# Variants that have named settings, and what people type for a study. The simulator has the rest.
# bats file_tags=thorough
# shellcheck disable=SC2016,SC2154 # for the inner shell; sim_start's and bats's
bats_require_minimum_version 1.5.0
load study_common.bash

# The names are not in alphabetical order, so a recording that sorted them would lose its baseline.
named_plan() {
    plan ".factors.variant = {now: {}, faster: {\"$RATE\": \"200mb\", search: {max_buckets: 100}}, before: {\"$RATE\": \"default\"}} |
        .hooks.before_trial = \"echo \$REJOIN_VARIANT \$(curl -fsS $(url)/_cluster/settings) >> seen\" | ${1:-.}"
}

seen_in() { sed -n "s/^$1 //p" seen | jq -r ".persistent | \"\(.[\"$RATE\"]) \(.[\"search.max_buckets\"])\""; }
recorded_hook() { sqlite3 s.sqlite "SELECT json_extract(plan_json, '\$.hooks.$1') FROM study"; }

@test "a variant leaves the settings that it does not name as they were found" {
    put "{\"$RATE\": \"77mb\", \"search.max_buckets\": \"5\"}"
    named_plan
    run -0 rejoin check study.yml
    [[ $output == *"faster sets $RATE to 200mb"* ]]
    study
    [ "$status" -eq 0 ]
    [ "$(seen_in now)" = '77mb 5' ]
    [ "$(seen_in faster)" = '200mb 100' ]
    [ "$(seen_in before)" = 'null 5' ]
    [ "$(persistent | jq -cS .)" = "{\"$RATE\":\"77mb\",\"search.max_buckets\":\"5\"}" ]
    [ "$(rejoin summary s.sqlite --format json | jq -r '.groups[].factors.variant' | xargs)" = 'now faster before' ]
    rejoin verify s.sqlite
}

@test "heal restores named settings" {
    put "{\"$RATE\": \"77mb\"}"
    named_plan '.hooks.after_trial = "[ $REJOIN_VARIANT != faster ] || kill -KILL $PPID"'
    study
    [ "$status" -eq 137 ]
    [[ $(persistent) == *max_buckets* ]]
    rejoin heal s.sqlite
    [ "$(persistent)" = "{\"$RATE\":\"77mb\"}" ]
}

@test "named settings get the refusals of factors.settings, under their own key" {
    named_plan '.factors.variant.faster = {"search.max_bucket": 1}'
    run -3 rejoin check study.yml --connect
    [[ $output == *'factors.variant: the cluster has no setting search.max_bucket;'* ]]

    named_plan '.factors.variant.faster = {"cluster.remote.b.proxy": "https://me:hunter2@b"}'
    study
    [ "$status" -eq 2 ]
    [[ $output == *'factors.variant: a value contains a password'* && $output != *hunter2* ]]

    echo cluster.publish.timeout > "$sim/static"
    named_plan '.factors.variant.faster = {"cluster.publish.timeout": "5s"}'
    study
    [ "$status" -eq 3 ]
    [[ $output == *'factors.variant: cannot apply faster'* ]]
    [ "$(persistent)" = '{}' ]
}

@test "--resume does not pool two different clusters under one name" {
    named_plan 'del(.factors.variant.before)'
    study
    [ "$status" -eq 0 ]
    study --resume --set trials=2 --set "factors.variant.faster={$RATE: 300mb, search.max_buckets: 100}"
    [ "$status" -eq 2 ]
    [[ $output == *'was "200mb" and is now "300mb"'* ]]

    put "{\"$RATE\": \"200mb\"}"
    study --resume --set trials=2
    [ "$status" -eq 3 ]
    [[ $output == *"$RATE is 200mb, but it was "*' in the earlier trials of now'* ]]
    [ "$(persistent)" = "{\"$RATE\":\"200mb\"}" ]

    put "{\"$RATE\": null}"
    study --resume --set trials=2
    [ "$status" -eq 0 ]
}

@test "the value default removes a setting" {
    put "{\"$RATE\": \"77mb\"}"
    plan ".factors.settings = {\"$RATE\": [\"default\", \"200mb\"]} |
        .hooks.before_trial = \"echo \$REJOIN_VARIANT \$(curl -fsS $(url)/_cluster/settings) >> seen\""
    study
    [ "$status" -eq 0 ]
    [ "$(seen_in default)" = 'null null' ]
}

@test "a list is sent as a list" {
    plan '.factors.variant = {plain: {}, listed: {"search.max_buckets": ["a", "b"]}} | .factors.fault = "noop" | .limits.noop = "100ms"'
    study
    [ "$status" -eq 0 ]
    grep -F '"search.max_buckets":["a","b"]' "$sim/requests"
    [ "$(persistent)" = '{}' ]
}

@test "--set takes a hook as it is typed, also through init" {
    local typed=$'echo "a: b" > said # not YAML\necho \'{"c": 1}\' >> said' yaml
    hook_plan
    study --set "hooks.apply=$typed" --set 'hooks.restore="true"' --set $'hooks.guard=|\n  true\n  true'
    [ "$status" -eq 0 ]
    [ "$(< said)" = $'a: b\n{"c": 1}' ]
    [ "$(recorded_hook apply)" = "$typed" ]
    [ "$(recorded_hook restore)" = true ]
    [ "$(recorded_hook guard)" = $'true\ntrue' ]

    for typed in "$typed" '"$HOME/a" "b"' '[ -e x ] || y' '> log' '{ a; b; }' '*/run'; do
        rm -f new.yml
        DOCKER_HOST=unix://$PWD/none rejoin init "$(url)" -o new.yml --set cluster.driver=command --set 'factors.variant=[a, b]' \
            --set "hooks.apply=$typed"
        yaml=$(python3 -c 'import yaml; print(yaml.safe_load(open("new.yml"))["hooks"]["apply"])')
        [ "$yaml" = "$typed" ]
    done
}

@test "a password in a later line of a hook is neither recorded nor printed" {
    local line lines_so_far=
    for line in 'ES_PASSWORD=hunter2 true' 'true || curl -u ops:hunter2 x' $'true || curl \\\n  -u ops:hunter2 x' \
        'true https://ops:hunter2@x'; do
        plan .
        run -0 rejoin check study.yml --set "hooks.before_trial=true"$'\n'"$line"
        [[ $output != *hunter2* ]]
        run -2 rejoin run study.yml --yes --db refused.sqlite --set "hooks.after_rejoin=true"$'\n'"$line"
        [[ $output != *hunter2* ]]
        lines_so_far+=$'\n'$line
    done
    study --set "hooks.before_trial=true$lines_so_far"
    [ "$status" -eq 0 ]
    run -1 grep -a hunter2 s.sqlite
}
