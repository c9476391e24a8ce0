#!/usr/bin/env bats
# Every command of README.md and docs/ works as it stands there: on a recorded drill, on a simulated cluster, or, where it needs
# a machine of its own, in another test that is named here.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
load ../common/sim_common.bash

setup() {
    root=$(realpath "$BATS_TEST_DIRNAME/../../..")
    sim_start "$BATS_TEST_TMPDIR/sim"
    export DOCKER_HOST=unix:///nonexistent ES_KEY=key
    mapfile -t hosts < <(sed -n 's|.*"http://\(127.0.0.1:[0-9]*\)".*|\1|p' "$sim/plan.yml")
    host=${hosts[0]}
    recordings
    cp "$root/tests/released/0.1.0.sqlite" old.sqlite
    for name in after tuesday; do python3 "$root/tests/cli/common/make-drill.py" "$name.sqlite" --trials 6; done
    cp "$sim/plan.yml" plan.yml
    cp "$sim/plan.yml" my-cluster.yml
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout ca.key -out ca.pem -subj /CN=ca 2> /dev/null
    cp "$root/tests/cases/logs/elasticsearch-9.2.0/failover.log" es1.log
    cp es1.log es2.log
    echo 'cluster.name: my-cluster' | tee elasticsearch.yml > settings.json
}

teardown() { sim_end; }

recordings() {
    local name
    mkdir -p drills
    for name in study drill before monday my-cluster drills/one; do cp "$root/tests/cases/recorded/demo.sqlite" "$name.sqlite"; done
    for name in idle writes no-delay; do xz -dc "$root/data/studies/copying/recordings/$name.sqlite.xz" > "$name.sqlite"; done
}

# commands PAGE: one a line, with what was broken at its end joined
commands() {
    # shellcheck disable=SC2016 # backticks are Markdown's
    sed -n 's/^    //p; /^```/,/^```/p' "$1" | sed -e ':a' -e '/\\$/N; s/\\\n *//; ta' | grep -E '^(rejoin|openssl) '
}

# made_for_test COMMAND: with this test's cluster in place of the reader's
made_for_test() {
    sed -E "s/ +# .*//; s/localhost:9200/$host/g; s/localhost:9201/${hosts[1]}/; s/localhost:9202/${hosts[2]}/; s|/var/log/elasticsearch/|es1.log|; s|/etc/elasticsearch/||; s/^(rejoin run .*)/\1 --yes/; s/--head [0-9a-f]+\.\.\./--head $head/" <<< "$1"
}

@test "the commands of README.md and docs/" {
    head=$(sqlite3 drill.sqlite "SELECT lower(hex(head)) FROM study_seal")
    local page command n=0 status
    for page in "$root"/README.md "$root"/docs/*.md; do
        recordings
        [[ $page != */reports.md ]] || python3 "$root/tests/cli/common/make-drill.py" study.sqlite --faults stop,kill --trials 60
        while IFS= read -r command; do
            case $command in
            *https://*) continue ;; # tests/e2e/https/tls.bats, tests/e2e/http/export.bats
            *cluster.home=*) continue ;; # real nodes of the local driver: tests/e2e/resize.bats
            *publish-timeout* | *factors.for=*) continue ;; # tests/e2e/faults.bats, tests/campaign/sweep.bats
            "rejoin check drill.yml"*) cp plan.yml drill.yml ;; # init's plan wants systemctl
            *"--db drill.sqlite"*) rm drill.sqlite ;;
            "rejoin run drill.yml --db before.sqlite") rm before.sqlite after.sqlite; cp plan.yml drill.yml ;;
            *"-o drill.yml"*) rm -f drill.yml ;;
            "rejoin init "* | "rejoin run "* | "rejoin merge "*) rm -f sim.yml sim.sqlite all.sqlite ;;
            esac
            status=0
            bash -c "$(made_for_test "$command")" > out 2>&1 || status=$?
            echo "$status $(basename "$page"): $command"
            # a gate may fail, or find out that nine trials are too few
            if [[ $status -ne 0 && ! ($command == "rejoin gate "* && $status =~ [16]) ]]; then
                cat out
                return 1
            fi
            n=$((n + 1))
        done < <(commands "$page")
    done
    [ "$n" -gt 30 ]
}

# outputs PAGE: the lines that the page shows as the output of commands. Blocks of commands or of a plan are left out,
# and so are fenced blocks.
outputs() {
    # shellcheck disable=SC2016 # backticks are Markdown's
    awk '/^```/ { is_fenced = !is_fenced }
        is_fenced || !/^    / { is_inside = 0; next }
        !is_inside { is_inside = 1; is_output = !/^    ((for|rejoin|make|docker|xz|openssl|sudo|py|python3) |[a-z_]+:$)/ }
        is_output { print substr($0, 5) }' "$1"
}

# alike: makes hashes, numbers, times and the names of nodes alike, and drops the times of watched events, which not all have
alike() {
    sed -E 's/\b[0-9a-f]{32,}([.]{3})?/HASH/g; s/\b(es|n)[0-9]+\b/NODE/g; s/[0-9]+([.][0-9]+)?( m?s\b)?/0/g; /watched: /s/recovered, .*/recovered/
        s/\(perhaps only 0\)/(± 0)/; s/: at most 0/: 0/' # a time that is short beside its error, as simulated ones are
}

@test "the figures that the pages on reports, gates, alerts and tuning show are those of the recordings" {
    recordings
    xz -dc "$root/data/studies/three-four-five/recordings/resized.sqlite.xz" > study.sqlite
    xz -dc "$root/data/studies/alerts/recordings/15s-silent.sqlite.xz" > alerts.sqlite
    {
        rejoin summary study.sqlite
        rejoin summary alerts.sqlite
        rejoin summary idle.sqlite writes.sqlite no-delay.sqlite
        rejoin compare study.sqlite --by size
        rejoin gate study.sqlite --where size=3 --require 'usable.p50<5s' --require 'usable.p95<5s' || true
    } | sed 's/\xc2\xa0/ /g' > real # no-break spaces
    for page in reports automate alerts tune; do outputs "$root/docs/$page.md"; done > shown
    [ "$(wc -l < shown)" -gt 10 ]
    run grep -vxFf real shown
    echo "$output"
    [ -z "$output" ]
}

@test "README.md and docs/drill.md show what the commands say" {
    killed killed.sqlite
    echo '{"shop": ["n1"], "logs": ["n1", "n2"], "web": ["n2", "n3"]}' > "$sim/indices"
    {
        rejoin heal killed.sqlite
        rejoin init --hosts "$host" | sed 's/sim.yml/my-cluster.yml/'
        rejoin check plan.yml --connect
        NO_COLOR=1 TERM=xterm python3 "$BATS_TEST_DIRNAME/../common/on_pty.py" --answer yes 100 "$(command -v rejoin)" run plan.yml --set trials=3 --set study.rto=30s |
            sed 's/\r\x1b\[K/\n/g'
        rejoin summary sim.sqlite
        cp "$sim/pid-n2" "$sim/pid-n3"
        rejoin check plan.yml --connect || true
    } > real
    rejoin watch --hosts "$host" --db watched.sqlite --settle 1s 2> watched 3>&- &
    pid=$!
    wait_for grep -q 'watching' watched
    rm "$sim/up-n1"
    wait_for grep -q 'something is happening' watched
    touch "$sim/up-n1"
    wait_for grep -q 'still watching' watched
    kill -INT "$pid"
    wait "$pid"
    rejoin summary watched.sqlite >> watched
    { outputs "$root/README.md"; outputs "$root/docs/drill.md"; } | alike > shown
    [ "$(wc -l < shown)" -gt 15 ]
    run grep -vxFf <(cat real watched | alike) shown
    echo "not said: $output"
    [ -z "$output" ]
}

@test "docs/evidence.md shows what the commands say" {
    {
        record=(--set study.name=drill --set study.ticket=CHG-17 --set study.rto=30s --set schema=3)
        rejoin run plan.yml --yes --db sealed.sqlite "${record[@]}"
        earlier=$(sqlite3 sealed.sqlite 'SELECT lower(hex(head)) FROM study_seal')
        rejoin run plan.yml --yes --db sealed.sqlite "${record[@]}" --resume --set trials=2
        rejoin verify sealed.sqlite --head "$earlier" || true
        rejoin sign sealed.sqlite --name 'B. Person' --decision accepted
        rejoin archive sealed.sqlite
        python3 "$root/report/archive/audit.py" sealed.tar.gz "$(sqlite3 sealed.sqlite 'SELECT hex(last_sign_off) FROM study_seal')"
        sqlite3 drill.sqlite 'UPDATE trial SET term_after = term_after + 1 WHERE trial_id = 3'
        rejoin verify drill.sqlite || true
    } > real 2>&1
    cat real
    outputs "$root/docs/evidence.md" | alike > shown
    [ "$(wc -l < shown)" -ge 4 ]
    run grep -vxFf <(alike < real) shown
    echo "not said: $output"
    [ -z "$output" ]
}
