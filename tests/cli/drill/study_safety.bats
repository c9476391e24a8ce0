#!/usr/bin/env bats
# What holds a study's hook back, and how the study then ends. The simulator's seeds have the same rules for random events.
# bats file_tags=thorough
# shellcheck disable=SC2016,SC2030,SC2031,SC2154 # for the inner shell; each test has its own pid; sim_start's and bats's
bats_require_minimum_version 1.5.0
load study_common.bash

SNAPSHOT='{"/_cluster/state/customs": {"snapshots": {"snapshots": [{"state": "STARTED"}]}}}'
RESTART='rm sim/up-n3; while [ -e sim/pid-n3 ]; do sleep 0.02; done; touch sim/up-n3'

# restarting_plan FILTER: the hook also restarts n3
restarting_plan() { hook_plan ".hooks.apply += \"; $RESTART\" | ${1:-.}"; }
# respond FILE: prints a command that makes the nodes give these responses
respond() { echo "cp $1 responses; mv responses sim/"; }
n_hooks() { grep -c '^begin' applied; }

# routing STATE...: a table with one shard, whose copies have these states
routing() { jq -n '{"/_cluster/state/routing_table": {routing_table: {indices: {shop: {shards: {"0": [$ARGS.positional[] | {state: .}]}}}}}}' --args "$@"; }
# indices JSON: the refresh interval of each index
indices() { jq '{"/_cluster/state/metadata": {metadata: {indices: map_values({settings: {index: {refresh_interval: .}}})}}}' <<< "$1"; }
full_disk() {
    jq -n '{"/_nodes/stats/fs": {nodes: {"id-n3": {name: "n3", fs: {data: [{total_in_bytes: 1e11, available_in_bytes: 1e10}]}}}}}'
}

@test "what would hold a hook back is refused at the start, even if no fault hits that node" {
    echo '{"shop": ["n2", "n3"]}' > "$sim/indices"
    full_disk > "$sim/responses"
    plan '.factors.fault = "noop"'
    rejoin check study.yml --connect

    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms"'
    run -3 rejoin check study.yml --connect
    [[ $output == *'n3: the disk is 90% full'*'allow: [unassigned_shards]'* ]]
    study
    [ "$status" -eq 3 ]
    [ ! -e applied ]
    [ "$(persistent)" = '{}' ]
    study --set 'allow=[unassigned_shards]'
    [ "$status" -eq 0 ]
}

@test "a hook waits for a snapshot, and each Ctrl-C ends one wait" {
    echo "$SNAPSHOT" > snapshot.json
    restarting_plan ".hooks.after_trial = \"$(respond snapshot.json)\""
    begin_study
    wait_for grep -q 'waiting for up to 30 min: a snapshot is running' said
    kill -INT "$pid"
    wait_for grep -qz 'a snapshot is running.*waiting for up to' said
    kill -INT "$pid"
    ends_with 5
    grep "snapshot is running.*'rejoin heal'.*--done all" said

    rejoin heal s.sqlite > said 2>&1 3>&- &
    pid=$!
    wait_for grep -q 'a snapshot is running' said
    [ "$(n_hooks)" -eq 1 ]
    rm "$sim/responses"
    ends_with 0
    [ "$(n_hooks)" -eq 2 ]
    [ "$(persistent)" = '{}' ]
}

@test "if no hook has restarted a node, heal frees a disk that a hook has filled" {
    echo '{"shop": ["n2", "n3"]}' > "$sim/indices"
    full_disk > full.json
    hook_plan ".hooks.apply = \"test \$REJOIN_VARIANT = plain || { $(respond full.json); }\" | .hooks.restore = \"test -e mended && rm sim/responses\""
    study
    [ "$status" -eq 5 ]
    [[ $output == *'the disk is 90% full'*'restoring the cluster'*'hooks.restore failed'* ]]
    touch mended
    rejoin heal s.sqlite
    [ ! -e "$sim/responses" ]
    [ "$(persistent)" = '{}' ]
}

@test "a copy that a hook loses fails a yellow cluster, and heal starts no hook until it is back" {
    echo yellow > "$sim/health"
    routing STARTED STARTED UNASSIGNED > "$sim/responses"
    routing STARTED UNASSIGNED UNASSIGNED > lost.json
    restarting_plan ".allow = [\"unassigned_shards\"] | .limits.gate = \"$SHORT_GATE\" |
        .hooks.apply += \"; test \$REJOIN_VARIANT = plain || { $(respond lost.json); }\""
    begin_study
    wait_for grep -q 'stopping the study.*1 of 2 shard copies did not come back' said
    kill -TERM "$pid"
    ends_with 5

    rejoin heal s.sqlite > said 2>&1 3>&- &
    pid=$!
    wait_for grep -q 'waiting.*1 of 2 shard copies' said
    [ "$(n_hooks)" -eq 2 ]
    # Fewer replicas are no loss.
    routing STARTED > fewer.json
    mv fewer.json "$sim/responses"
    ends_with 0
    [ "$(n_hooks)" -eq 3 ]
    [ "$(sqlite3 s.sqlite "SELECT count(*) FROM incident WHERE kind = 'left_worse'")" -eq 1 ]
    [ "$(verdict)" = cluster_failed ]
    rejoin verify s.sqlite
}

@test "if a failed hook has left allocation disabled, the reason for the lock names that setting" {
    routing STARTED STARTED > "$sim/responses"
    routing STARTED UNASSIGNED > lost.json
    echo '{"persistent": {"cluster.routing.allocation.enable": "primaries"}}' > disable.json
    hook_plan ".limits.gate = \"$SHORT_GATE\" |
        .hooks.apply = \"curl -fsS -X PUT -d @disable.json $(url)/_cluster/settings; $(respond lost.json); echo yellow > sim/health; false\""
    study
    [ "$status" -eq 5 ]
    [[ $output == *"cluster.routing.allocation.enable is 'primaries'"* ]]
}

@test "if only the wait after the restoring hook has failed, heal does not repeat that hook" {
    restarting_plan '.hooks.restore = "sh apply.sh plain; rm sim/up-n3; while [ -e sim/pid-n3 ]; do sleep 0.02; done"'
    begin_study
    wait_for grep -qz 'restoring the cluster.*waiting for up to.*n3' said
    kill -TERM "$pid"
    ends_with 5
    touch "$sim/up-n3"
    run -0 rejoin heal s.sqlite
    [[ $output == *'restored the cluster'* ]]
    [ "$(n_hooks)" -eq 3 ]
    [ "$(persistent)" = '{}' ]
}

@test "a baseline that fails and changes no setting is not applied again" {
    restarting_plan '.hooks.apply += "; false"'
    study
    [ "$status" -eq 3 ]
    [[ $output != *restored* ]]
    [ "$(n_hooks)" -eq 1 ]
    [ "$(persistent)" = '{}' ]

    # The same under heal, although an index has appeared.
    indices '{"metrics": "30s"}' > new.json
    hook_plan ".hooks.apply += \"; $(respond new.json); rm sim/up-n3; while [ -e sim/pid-n3 ]; do sleep 0.02; done; false\""
    rm s.sqlite
    begin_study
    wait_for grep -q 'waiting for up to.*n3' said
    kill -INT "$pid"
    ends_with 5
    touch "$sim/up-n3"
    run -0 rejoin heal s.sqlite
    [[ $output != *restored* ]]
    [ "$(n_hooks)" -eq 2 ]
    [ "$(persistent)" = '{}' ]
}

@test "a failed hook is undone if it has changed a setting, or if the plan has hooks.restore" {
    hook_plan '.factors.variant = ["tuned", "plain"] | .hooks.apply += "; test -e once || ! touch once"'
    study
    # The first variant is not how the cluster was found.
    [ "$status" -eq 5 ]
    [[ $output == *'exit code 1'*'restoring the cluster'*'was not set at the start'* ]]
    [ "$(n_hooks)" -eq 2 ]
    rejoin heal s.sqlite --done all

    hook_plan '.hooks.apply = "false" | .hooks.restore = "touch restored"'
    db=other.sqlite study
    [ "$status" -eq 3 ]
    [ -e restored ]
}

@test "indices that come and go change no variant, and neither does enabling allocation" {
    local turn=0 shop
    # Each turn replaces another index, and has its own interval for that one.
    for shop in 1s 9s 1s 9s 1s; do
        turn=$((turn + 1))
        indices "{\"shop\": \"$shop\", \"logs-$turn\": \"${turn}m\"}" > "turn-$turn.json"
    done
    indices '{"shop": "1s", "logs-0": "30s"}' > "$sim/responses"
    cat > apply.sh << 'END'
echo begin >> applied
turn=$(wc -l < applied)
[ "$1" = plain ] && value=1s || value=9s
sed "s/\"[19]s\"/\"$value\"/" "turn-$turn.json" > responses
mv responses sim/
[ "$turn" -lt 2 ] || echo '{"cluster.routing.allocation.enable": "all"}' > sim/transient
END
    hook_plan '.trials = 2 | .order = {block: 1, seed: 1} | .factors.fault = "noop" | .limits.noop = "100ms"'
    study
    [ "$status" -eq 0 ]
    [[ $output == *'no difference from the start'* ]]
    [ "$(sqlite3 s.sqlite 'SELECT DISTINCT key FROM v_application, json_each(changes)')" = index.refresh_interval ]
}

@test "an index that the restoring hook leaves changed is noticed, also by heal" {
    indices '{"shop": "1s"}' > "$sim/responses"
    indices '{"shop": "9s"}' > tuned.json
    hook_plan ".hooks.apply = \"test \$REJOIN_VARIANT = plain || { $(respond tuned.json); }\""
    study
    [ "$status" -eq 5 ]
    [[ $output == *'index.refresh_interval is 9s, and was 1s in shop at the start'*'somebody else'* ]]
    run -5 rejoin heal s.sqlite
    indices '{"shop": "1s", "new": "9s"}' > "$sim/responses"
    rejoin heal s.sqlite
}

@test "such an index is also noticed if other indices have both of its values" {
    indices '{"shop": "1s", "search": "1s", "logs": "9s"}' > "$sim/responses"
    indices '{"shop": "9s", "search": "1s", "logs": "9s"}' > tuned.json
    cp "$sim/responses" plain.json
    hook_plan ".factors.fault = \"noop\" | .limits.noop = \"100ms\" | .hooks.restore = \"true\" |
        .hooks.apply = \"$(respond '$REJOIN_VARIANT.json')\""
    study
    [ "$status" -eq 5 ]
    [[ $output == *'changed index.refresh_interval from 1s in shop to 9s in shop'* ]]
    [[ $output == *'index.refresh_interval is 9s in shop, and was 1s in shop at the start'* ]]
    [[ $output$(rejoin summary s.sqlite --full) != *alike* ]]
    run -5 rejoin heal s.sqlite
    cp plain.json "$sim/responses"
    rejoin heal s.sqlite
}

@test "such an index is also noticed if the baseline had its only turn before --resume" {
    indices '{"shop": "1s"}' > "$sim/responses"
    indices '{"shop": "9s"}' > later.json
    hook_plan ".factors.fault = \"noop\" | .limits.noop = \"100ms\" |
        .hooks.apply = \"test \$REJOIN_VARIANT = plain || { $(respond tuned.json); }\""
    study
    [ "$status" -eq 3 ]
    mv later.json tuned.json
    study --resume
    [ "$status" -eq 5 ]
    [[ $output == *'index.refresh_interval is 9s, and was 1s in shop at the start'* ]]
}

@test "a bootstrap setting that disappears during a hook is no change" {
    echo '{"*": {"settings": {"cluster.initial_master_nodes": ["n1", "n2", "n3"]}}}' > "$sim/info"
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms"'
    study
    [ "$status" -eq 0 ]
    [ "$(sqlite3 s.sqlite 'SELECT DISTINCT key FROM v_application, json_each(changes)')" = tuning ]
}

@test "seed hosts are compared as sets" {
    seeds() { jq 'map_values({settings: {"discovery.seed_hosts": .}})' <<< "$1"; }
    seeds '{"*": ["a", "[::1]:9300", "b"]}' > "$sim/info"
    seeds '{"*": "b, a, [::1]:9300", "n2": ["[::1]:9300", "b", "a", "a"]}' > tuned.json
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms" | .hooks.apply = "test $REJOIN_VARIANT = plain || cp tuned.json sim/info"'
    study
    [ "$status" -eq 0 ]
    [[ $output == *'no difference from the start'* ]]
    seeds '{"*": ["b", "a"]}' > tuned.json
    db=fewer.sqlite study
    [ "$status" -eq 5 ]
    [[ $output == *'discovery.seed_hosts is a,b, and was [::1]:9300,a,b at the start'* ]]
}

@test "any other setting with the value all differs from one that is not set" {
    echo '{"cluster.no_master_block": "all"}' > tuned.json
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms" |
        .hooks.apply = "test $REJOIN_VARIANT = plain || cp tuned.json sim/transient"'
    study
    [ "$status" -eq 5 ]
    [[ $output == *'cluster.no_master_block is all, and was not set'* ]]
}

@test "heal restores no setting on another cluster" {
    settings_plan '.hooks.after_trial = "kill -KILL $PPID"'
    study
    [ "$status" -eq 137 ]
    for path in /_cluster/state/version n1/_cluster/state/version; do
        echo "{\"$path\": {\"cluster_uuid\": \"other\"}}" > "$sim/responses"
        run -5 rejoin heal s.sqlite
        [[ $output == *'uuid other'* ]]
        [[ $(persistent) == *200mb* ]]
    done
    rm "$sim/responses"
    rejoin heal s.sqlite
    [ "$(persistent)" = '{}' ]
}

@test "heal --done all does not claim to have unlocked a cluster that it has not reached" {
    settings_plan '.hooks.after_trial = "kill -KILL $PPID"'
    study
    [ "$status" -eq 137 ]
    echo '{"/_cluster/state/version": {"cluster_uuid": "other"}}' > "$sim/responses"
    run -0 rejoin heal s.sqlite --done all
    [[ $output == *"cannot remove the drill's lock: "*'uuid other'* ]]
    [[ $output != *"removed the drill's lock"* ]]
}

@test "in another folder, heal says once that it misses a file, and where to run it" {
    install -m 600 <(echo kiwi-1234) secret
    hook_plan '.cluster.auth = {user: "ops", password_file: "secret"} | .hooks.after_trial = "kill -KILL $PPID"'
    study
    [ "$status" -eq 137 ]
    run -5 env -C / rejoin heal "$PWD/s.sqlite"
    [[ $output == *secret*"run heal in $PWD;"*'stays locked'* && $output != *secret*secret* ]]
    # The plan's folder does not help with a wrong option.
    run -5 env -C / rejoin heal "$PWD/s.sqlite" --user ops --password-file mistyped
    [[ $output != *'run heal in'* ]]
    rejoin heal s.sqlite
    [ "$(persistent)" = '{}' ]
}

@test "without hooks, heal does not know that folder, and names none" {
    install -m 600 <(echo kiwi-1234) secret
    settings_plan '.cluster.auth = {user: "ops", password_file: "secret"} | .hooks.before_trial = "kill -KILL $PPID"'
    study
    [ "$status" -eq 137 ]
    run -5 env -C / rejoin heal "$PWD/s.sqlite"
    [[ $output == *'run heal in the folder'* ]]
    run -2 env -C / rejoin heal "$PWD/s.sqlite" --password-file "$PWD/secret"
    [[ $output == *'needs --user'* ]]
    env -C / rejoin heal "$PWD/s.sqlite" --user ops --password-file "$PWD/secret"
    [ "$(persistent)" = '{}' ]
}

@test "a hook has blocking output, the locale, and no blocked or ignored signal" {
    cat > apply.sh << 'END'
cat /proc/$$/fdinfo/[012] | sed -n 's/^flags:\t*//p' > flags
sed -n 's/^Sig\(Blk\|Ign\):\t*//p' /proc/self/status > masks
echo "$LC_ALL" > lc_all
END
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms"'
    LC_ALL=C.UTF-8 nohup rejoin run study.yml --yes --db s.sqlite > said 2>&1
    [ "$(wc -l < flags)" -eq 3 ]
    while read -r octal; do
        [ $((octal & 04000)) -eq 0 ]
    done < flags
    [ "$(sort -u masks)" = 0000000000000000 ]
    [ "$(< lc_all)" = C.UTF-8 ]
}

@test "a hook restores the cluster even if its output cannot be written" {
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms" |
        .hooks.restore = "seq 300000; echo restoring; echo restoring >&2; sh apply.sh plain"'
    # The limit on file sizes stands for a disk with 1 MB left for the log.
    truncate -s 20M s.sqlite.hooks.log
    run prlimit --fsize=$((21 << 20)) --core=0 rejoin run study.yml --yes --db s.sqlite
    echo "$output"
    [ "$status" -eq 0 ]
    grep -aqx 1000 s.sqlite.hooks.log
    run ! grep -aq restoring s.sqlite.hooks.log
}

@test "what a hook leaves in the background can write to the log, and holds nothing back" {
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms" |
        .hooks.apply = "{ while [ -e held ]; do sleep 0.02; done; echo late; } & test $REJOIN_VARIANT = plain"'
    touch held
    study
    [ "$status" -eq 3 ]
    [ "$(persistent)" = '{}' ]
    rm held
    wait_for grep -q late s.sqlite.hooks.log
}

@test "no hook runs if its log is a link or a pipe" {
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms"'
    touch victim
    ln -s victim link.sqlite.hooks.log
    mkfifo pipe.sqlite.hooks.log
    for name in link pipe; do
        db=$name.sqlite study
        [ "$status" -eq 3 ]
        [[ $output == *"$name.sqlite.hooks.log"* ]]
    done
    [ ! -e applied ]
    [ ! -s victim ]
    [ "$(persistent)" = '{}' ]
}

@test "no hook runs while another process has locked its log" {
    # The guard is asked just before the hook.
    cat > guard.sh << 'END'
exec 9>> s.sqlite.hooks.log
flock -n 9 || exit 0
touch held
setsid sh -c 'while [ -e held ]; do sleep 0.02; done' > /dev/null 2>&1 < /dev/null &
END
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms" | .limits.apply = "5s" | .hooks.guard = "sh guard.sh"'
    study
    [ "$status" -eq 3 ]
    [[ $output == *'cannot lock'* ]]
    [ ! -e applied ]
}

@test "heal names what a hook lacks: its folder, or a variable" {
    mkdir folder
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms" | .hooks.env = ["NEEDED"] | .cluster.command.env = ["JUMP"] |
        .hooks.apply = "test -n \"$NEEDED\"" | .hooks.after_trial = "kill -KILL $PPID"'
    NEEDED=1 JUMP=1 run -137 env -C folder rejoin run ../study.yml --yes --db ../s.sqlite
    mv folder moved
    NEEDED=1 JUMP=1 run -5 rejoin heal s.sqlite
    [[ $output == *"$PWD/folder"* ]]
    mv moved folder
    run -5 rejoin heal s.sqlite
    [[ $output == *NEEDED*JUMP* ]]
    NEEDED=1 rejoin heal s.sqlite
    [ "$(persistent)" = '{}' ]
}

@test "a first hook that has done any work is undone, even if it ends as a missing script does" {
    local n=0 hook
    for hook in 'exit 2' 'echo working; sh missing.sh' 'echo "cannot open"; exit 1' 'kill -INT 0'; do
        n=$((n + 1))
        hook_plan ".hooks.restore = \"touch restored-$n\""
        db=$n.sqlite study --set "hooks.apply=$hook"
        [ "$status" -eq 3 ]
        [ -e "restored-$n" ]
    done
}

@test "long values that differ only at their end are two variants" {
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms" |
        .hooks.apply = "sh apply.sh $(printf %0300d 0)$REJOIN_VARIANT" | .hooks.restore = "sh apply.sh plain"'
    study
    [ "$status" -eq 0 ]
    [ "$(sqlite3 s.sqlite "SELECT count(DISTINCT json_extract(settings, '\$.tuning')) FROM variant_application")" -eq 2 ]
}

@test "a study does not begin if a value that it would record contains a password" {
    put '{"search.max_buckets": "https://me:kiwi-1234@search.invalid/"}'
    settings_plan
    study
    [ "$status" -eq 3 ]
    [[ $output != *kiwi-1234* ]]
    [ "$(cat s.sqlite* | grep -ac kiwi-1234)" -eq 0 ]
}

@test "a plugin's password is not recorded" {
    put '{"plugins.notify.password": "kiwi-1234"}'
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms"'
    study
    [ "$status" -eq 0 ]
    sqlite3 s.sqlite .dump > dump
    grep -q plugins.notify.password dump
    [[ $(< dump) != *kiwi-1234* ]]
}

@test "what a failed hook has changed must be restored, too" {
    hook_plan '.factors.fault = "noop" | .limits.noop = "100ms" |
        .hooks.apply += " && test $REJOIN_VARIANT = plain" | .hooks.restore = "touch restored"'
    study
    [ "$status" -eq 5 ]
    [ -e restored ]
    is_locked
}

@test "heal shows the hooks of another user's study before it runs them" {
    hook_plan '.hooks.apply = "false" | .hooks.restore = "touch restoring; false"'
    study
    [ "$status" -eq 5 ]
    rm restoring
    export XDG_STATE_HOME=$PWD/elsewhere
    run -5 python3 "$BATS_TEST_DIRNAME/../common/on_pty.py" --answer no 400 rejoin heal s.sqlite
    [[ $output == *hooks.restore*'touch restoring; false'* ]]
    [ ! -e restoring ]
}
