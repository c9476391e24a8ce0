#!/usr/bin/env bats
# A trial that is cut short after its fault: its outage can miss the objective, and every report mentions it.
# tests/cases/drills/interruptions.txt has the transcripts of single cases.
# bats file_tags=thorough
bats_require_minimum_version 1.5.0

setup() {
    root=$(realpath "$BATS_TEST_DIRNAME/../../..")
    cd "$BATS_TEST_TMPDIR" || return 1
}

# drill CLUSTER SETTINGS COMMAND...: records a.sqlite with an RTO of 4 s. The commands cut the first run short, and the
# second run finds a cluster that is quick.
drill() {
    local run="run study.rto=4s allow=[quorum_loss,unavailable_indices] $2"
    rm -f a.sqlite
    printf '$ %s\n' "cluster $1" "${@:3}" "$run" repair 'change election=0.7 exit=0.25 drain=0 boot=3 copy=0' 'wait 60' heal "$run --resume" \
        "sql VACUUM INTO '$PWD/a.sqlite'" | simulate --script
}

unwrapped() { tr -s ' \n' ' '; }

sentence() { unwrapped | grep -oP '\d+ trials? \w+ cut short after.*?\. '; }

# meets REQUIREMENT...: a.sqlite meets each of them, whatever its own objective says
meets() {
    local requirement
    for requirement; do
        rejoin gate a.sqlite --require "$requirement" --format json | jq -e '.results[0].verdict == "pass"'
    done
}

audit() { python3 "$root/report/archive/audit.py" "$1" "$(sqlite3 a.sqlite 'SELECT lower(hex(head)) FROM study_seal')"; }

# is_judged Passed|Failed PATTERN: gate, verify and audit.py agree, and the sentence after the verdict matches
is_judged() {
    run rejoin gate a.sqlite
    echo "$output"
    [ "$status" -eq "$([ "$1" = Passed ] && echo 0 || echo 1)" ]
    rejoin verify a.sqlite | unwrapped | grep -E "result $1: [^.]*\. (result )?$2"
    audit a.sqlite | grep -E "^verdict +$1"
    [ "$(audit a.sqlite | sentence)" = "$(sentence <<< "$output")" ]
}

ONE='1 trial was cut short after its fault, and'

@test "a slow failover misses the objective after Ctrl-C during the boot, and all reports say so" {
    drill election=7 '' 'after 1 start event signal'
    is_judged Failed "$ONE its outage lasted [67]\.[0-9]+ s\."
    rejoin summary a.sqlite | unwrapped | grep -F "$ONE"
    rejoin gate a.sqlite | unwrapped | grep -F "$ONE"
    rejoin archive a.sqlite
    tar -xf a.tar.gz --strip-components=1
    unwrapped < README.txt | grep -F "$ONE"
    grep -qF "$ONE" ./*.html
    python3 -m zipfile -e ./*.xlsx workbook
    grep -rqF "$ONE" workbook
    rejoin summary a.sqlite | grep -F 'This table leaves out any trial that was cut short.'
    grep -qF 'charts leave out any trial' ./*.html
    grep -rqF 'charts leave out any trial' workbook
    audit a.tar.gz
    # Only a maximum includes the trial.
    meets 'failover.min<2s' 'rejoin.max<6s' n=1 failed=0
    run -1 rejoin gate a.sqlite --require 'failover.max<2s' --junit gate.xml
    grep '<failure .*a trial that was cut short took at least [67]' gate.xml
}

MAXIMUM='study.rto=30s study.require=[failover.max<4s]'

@test "the outage fails a requirement on the maximum, but only if it certainly exceeds the limit" {
    drill election=7 "$MAXIMUM" 'after 1 start event signal'
    is_judged Failed "$ONE"
    rejoin summary a.sqlite | unwrapped | grep -E 'timeline of trial 1 .* missed: failover.max<4s \(at least [67][.0-9]+ s in a trial'
    drill election=7 "$MAXIMUM" 'after 1 stop event signal'
    is_judged Failed "$ONE"
    drill election=7 'study.rto=30s study.require=[lasting.max<4s] probe.usable=false' 'after 1 start event signal'
    is_judged Failed "$ONE"
    drill election=3.5 "$MAXIMUM" 'after 1 stop event signal'
    is_judged Passed "$ONE"
    drill election=7 "$MAXIMUM warmup=1" 'after 1 start event signal'
    is_judged Passed "$ONE"
    drill election=7 "$MAXIMUM" 'command stop works and hangs'
    is_judged Passed "$ONE"
}

@test "before any trial has finished, the outage can fail the maximum, but cannot pass it" {
    printf '$ %s\n' 'cluster election=7' 'after 1 start event signal' "run $MAXIMUM" \
        "sql VACUUM INTO '$PWD/a.sqlite'" | simulate --script
    is_judged Failed "$ONE"
    run rejoin gate a.sqlite --require 'failover.max<9s' --require 'failover.max>1s' --format json
    [ "$(jq -c '[.results[:2][].verdict]' <<< "$output")" = '["undecided","undecided"]' ]
}

# requires REQUIREMENT...: the settings for a drill that only these can fail
requires() { IFS=, && echo "study.rto=5m probe.write=200ms study.require=[$*]"; }

@test "every other time of the trial fails a requirement on its maximum too" {
    local name event
    for name in rejoin boot rejoin_all node_away redundancy not_green; do
        drill 'boot=25 copy=1' "$(requires "$name.max<15s")" 'after 20 start event signal'
        is_judged Failed "$ONE"
        meets "$name.max<40s" "$name.min<15s" n=1
    done
    rejoin summary a.sqlite | unwrapped | grep -E 'missed: not_green.max<15s \(at least 2[.0-9]+ s in a trial that was cut short'
    for name in reelection agreement lasting write_gap; do
        for event in 'after 1 start event signal' 'after 1 stop event signal'; do
            drill election=7 "$(requires "$name.max<4s")" "$event"
            is_judged Failed "$ONE"
        done
    done
    drill 'exit=7 drain=6' "$(requires 'shutdown.max<4s')" 'after 1 start event signal'
    is_judged Failed "$ONE"
    drill boot=25 "$(requires 'recovery.max<20s') factors.target=majority limits.quorum_loss=1s" 'after 20 start event signal'
    is_judged Failed "$ONE"
}

@test "no maximum counts a warm-up, or a time that the interruption or a failed command has made longer" {
    drill boot=25 "$(requires 'rejoin.max<20s') warmup=1" 'after 20 start event signal'
    is_judged Passed "$ONE"
    drill 'election=20 nodes=5' "$(requires 'rejoin.max<10s' 'redundancy.max<10s')" 'after 1 stop event signal'
    [ "$(sqlite3 a.sqlite "SELECT max(lo_us) > 10e6 FROM metric WHERE metric = 'rejoin'")" -eq 1 ]
    is_judged Passed "$ONE"
    drill '' "$(requires 'node_away.max<15s' 'rejoin.max<15s')" 'command start is refused' 'after 20 stop command start works'
    [ "$(sqlite3 a.sqlite "SELECT max(lo_us) > 15e6 FROM metric WHERE metric = 'node_away'")" -eq 1 ]
    is_judged Passed "$ONE"
    drill 'drain=15 owned' "$(requires 'reelection.max<4s' 'detection.max<4s')" 'after 10 stop event signal'
    is_judged Passed "$ONE"
}

# losses RUNS: that many runs each lose 9 writes and are interrupted, and the last run finishes the drill
losses() {
    local run='run probe.write=500ms study.require=[lost_writes<=12]' resume='' commands=(cluster) i
    for ((i = 0; i < $1; i++)); do
        commands+=("event 'writes lost'" 'after 1 start event signal' "$run $resume" repair)
        resume=--resume
    done
    rm -f a.sqlite
    printf '$ %s\n' "${commands[@]}" "${@:2}" "$run --resume" "sql VACUUM INTO '$PWD/a.sqlite'" | simulate --script
}

required_losses() { rejoin gate a.sqlite --format json | jq '.results[0].value'; }

@test "the writes that were lost in several trials add up, whether these were cut short or not" {
    local all="SELECT sum(n) FROM incident WHERE kind = 'lost_writes'"
    losses 1
    is_judged Passed "$ONE"
    [ "$(required_losses)" -eq "$(sqlite3 a.sqlite "$all")" ]
    losses 2
    is_judged Failed '2 trials were cut short'
    [ "$(required_losses)" -eq "$(sqlite3 a.sqlite "$all")" ]
    [ "$(sqlite3 a.sqlite "SELECT count(*) FROM trial WHERE reason LIKE '%tolerates'")" -eq 1 ]
    losses 1 "event 'writes lost'"
    [ "$(sqlite3 a.sqlite 'SELECT max(lost) <= 12 FROM write_count')" -eq 1 ]
    is_judged Failed "$ONE"
    [ "$(required_losses)" -eq "$(sqlite3 a.sqlite "$all")" ]
}

MASTER_LAST="factors.target=each_zone 'cluster.zones.nodes={a: [n2], b: [n3], c: [n1]}'"

@test "each_zone does not meet the objective if its only failover was in a trial that lost its times" {
    drill election=8 "$MASTER_LAST" "after 1 elected event 'kill -9'"
    run -6 rejoin gate a.sqlite
    audit a.sqlite | grep -E '^verdict +Undecided'
    drill election=8 "$MASTER_LAST" 'after 1 elected event signal'
    is_judged Failed "$ONE"
    drill election=1 "$MASTER_LAST" 'after 1 elected event signal'
    is_judged Passed "$ONE"
    drill election=1 "$MASTER_LAST" "after 1 start event 'kill -9'"
    is_judged Passed "$ONE"
}

@test "trials that 1.8.0 recorded keep their verdicts" {
    local rule
    for rule in times lost_writes zone; do
        xz -dc "$root/tests/released/rules/cut_short_$rule.sqlite.xz" > a.sqlite
        is_judged Passed '[12] trials? w[a-z]+ cut short'
    done
}

@test "the maximum leaves out a trial that 1.7.2 recorded" {
    xz -dc "$root/tests/released/rules/cut_short_maximum.sqlite.xz" > a.sqlite
    is_judged Passed "$ONE its outage lasted [67]\."
}

@test "the objective leaves out a trial that 1.7.1 recorded" {
    xz -dc "$root/tests/released/rules/cut_short_outages.sqlite.xz" > a.sqlite
    is_judged Passed "$ONE its outage lasted [67]\.[0-9]+ s\."
}

@test "without a failover time, the time without a master counts, before and after the undo" {
    drill election=7 '' 'after 1 stop event signal'
    is_judged Failed "$ONE its outage lasted at least 6\."
    drill 'election=9 owned' probe.usable=false 'after 6 stop event signal'
    is_judged Failed "$ONE its outage lasted at least 5\."
    drill election=3.5 '' 'after 1 stop event signal'
    is_judged Passed "$ONE its outage lasted at least 3\."
}

@test "a survivor that hangs hides no outage, and one that loses its master alone makes none" {
    drill 'election=7 boot=12' poll.timeout=10s "after 0.1 stop event 'deaf node' n3 8" 'after 1 stop event signal'
    is_judged Failed "$ONE its outage lasted at least 6\."
    drill 'nodes=5 boot=10' '' 'after 0.3 stop event signal' 'after 2 stop event blink n4 6'
    is_judged Passed "$ONE its outage lasted at least [01]\."
}

@test "a new master that accepts no update is an outage, but an old one that is slow to stop is none" {
    drill '' '' "after 0 stop event 'changes refused'" 'after 8 stop event signal' 'after 0 start repair'
    is_judged Failed "$ONE its outage lasted at least [4-8]\."
    drill 'drain=15 owned' probe.usable=false 'after 10 stop event signal'
    is_judged Passed "$ONE no outage was recorded for it,"
}

@test "a warm-up, a fault that failed, and one that hit another node do not miss the objective" {
    drill election=7 warmup=1 'after 1 start event signal'
    is_judged Passed "$ONE its outage lasted [67]\.[0-9]+ s \(in a warm-up\)\."
    drill election=7 '' 'command stop works and hangs'
    is_judged Passed "$ONE its outage lasted at least 6\."
    drill 'election=7 nodes=5' factors.target=non_master 'command stop hits n1' 'command start hits n1'
    rejoin gate a.sqlite
    audit a.sqlite | grep -E '^verdict +Recovered'
}

@test "neither does a planned loss of the quorum" {
    drill '' 'factors.target=majority limits.quorum_loss=1s' 'after 0 start change election=9' 'after 1 start event signal'
    rejoin verify a.sqlite | unwrapped | grep -E "$ONE its outage lasted at least 8\."
    [ "$(rejoin summary a.sqlite --format json | jq '.studies[0].rto.missed')" -eq 0 ]
    audit a.sqlite | grep -E '^verdict +Recovered'
}

@test "the times that kill -9 has lost are said to be missing, and a refused stop is no fault" {
    drill election=7 '' "after 1 start event 'kill -9'"
    is_judged Passed "$ONE no outage was recorded for it,"
    drill '' '' 'command stop is refused'
    is_judged Passed 'The '
}

@test "of several trials, the longest outage is only the longest that was recorded" {
    local run='run study.rto=4s'
    printf '$ %s\n' 'cluster election=7' "after 1 start event 'kill -9'" "$run" 'change election=1' 'wait 60' heal \
        'after 1 start event signal' "$run --resume" 'wait 60' "$run --resume" "sql VACUUM INTO '$PWD/a.sqlite'" | simulate --script
    is_judged Passed '2 trials were cut short after their faults, and their longest recorded outage lasted'
}

# rebuild COMMAND...: records a.sqlite. The rebuild takes 95 s.
rebuild() {
    rm -f a.sqlite
    printf '$ %s\n' 'cluster until_rebuilt brief' 'index logs 2 n1,n2 n2,n3 unassigned.node_left.delayed_timeout=0s' "$@" \
        "sql VACUUM INTO '$PWD/a.sqlite'" | simulate --script
}

@test "all reports give the time of a rebuild that does not count" {
    local event time='took 95\.[0-9] s, but does not count'
    for event in "'kill -9'" "'second crash' n3"; do
        rebuild "after 20 joined event $event" run repair heal
        rejoin summary a.sqlite | unwrapped | grep -E "$time"
        audit a.sqlite | unwrapped | grep -E "$time"
        rejoin page a.sqlite -o a.html
        sed 's/<[^>]*>//g' a.html | grep -E "$time"
        rejoin workbook a.sqlite -o a.xlsx
        python3 -m zipfile -e a.xlsx workbook
        grep -rqE "$time" workbook
        rm -r a.html a.xlsx workbook
    done
}

@test "audit.py names the node and the time of a rebuild, also of one that was given up" {
    rebuild 'run'
    audit a.sqlite | unwrapped > said
    grep -E 'rebuild With the data node "n2" stopped, the rebuild took 95\.[0-9] s\.' said
    run ! grep -i failover said
    rebuild 'after 6 removed data * other=99' 'run'
    audit a.sqlite | unwrapped | grep -F 'With the data node "n2" stopped, the shards were not rebuilt.'
}

# judge_gap REQUIREMENT [COMMAND...]: prints the exit code of gate, after 10 s in which rejoin reached no node
judge_gap() {
    rebuild "after 20 joined event 'network down' 10" "${@:2}" "run probe.write=1s probe.search=1s study.require=$1" >&2
    rejoin gate a.sqlite >&2 && echo 0 || echo $?
}

@test "a requirement that only a gap in rejoin's network misses is undecided" {
    local before=('after 20 removed answer /rejoin-drill- 500' 'after 29 removed answer /rejoin-drill- 200') requirement
    local after=('after 45 joined answer /rejoin-drill- 500' 'after 54 joined answer /rejoin-drill- 200')
    for requirement in failed_searches=0 'search_failed.max<5s' 'write_gap.max<5s'; do
        [ "$(judge_gap "$requirement")" -eq 6 ]
        [ "$(judge_gap "$requirement" "${before[@]}")" -eq 1 ]
        [ "$(judge_gap "$requirement" "${after[@]}")" -eq 1 ]
    done
    [ "$(judge_gap '[search_failed.max<20s,write_gap.max<20s]')" -eq 0 ]
}

# judge_hang SETTINGS [COMMAND...]: the same after a hang of 20 s, at whose end the waiting searches get through
judge_hang() {
    rebuild "after 20 joined event 'network hangs' 20" "${@:2}" "run limits.gate=1m probe.search.every=200ms $1" >&2
    rejoin gate a.sqlite >&2 && echo 0 || echo $?
}

@test "searches that only a gap in rejoin's network has delayed are not slow" {
    local requirement slow="after 10 removed event 'slow answers' 30"
    for requirement in 'slow_searches<=10' 'search_slow.max<2s'; do
        [ "$(judge_hang "study.require=$requirement")" -eq 6 ]
        [ "$(judge_hang "study.require=$requirement probe.search.slow=100ms" "$slow")" -eq 1 ]
    done
    [ "$(judge_hang 'probe.search.every=1s probe.search.timeout=1m probe.search.required=true')" -eq 0 ]
}

# bats test_tags=slow
@test "no interruption in any phase erases a failure, or fails a healthy drill" {
    "$BATS_TEST_DIRNAME/interruptions.py"
}
