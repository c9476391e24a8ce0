#!/usr/bin/env bats
# What README.txt, verify and audit.py tell an auditor beside the verdict.

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

# drill COMMAND...: runs these lines of a simulator's script, and keeps the recording as drill.sqlite
drill() {
    rm -f drill.sqlite
    printf '$ %s\n' "$@" "sql VACUUM INTO '$PWD/drill.sqlite'" | simulate --script > transcript
}

# unwrapped COMMAND...: its output as one line
unwrapped() { "$@" | tr -s ' \n' ' '; }

# read_evidence: writes the files readme, verify.txt and summary.txt
read_evidence() {
    rm -f drill.tar.gz
    rejoin archive drill.sqlite -o drill.tar.gz
    unwrapped tar -xOf drill.tar.gz --wildcards '*/README.txt' > readme
    unwrapped rejoin verify drill.tar.gz > verify.txt
    unwrapped rejoin summary drill.sqlite --full > summary.txt
}

# names_nodes TEXT: all three have it
names_nodes() {
    read_evidence
    [ "$(grep -lF "nodes $1" readme verify.txt summary.txt | wc -l)" -eq 3 ]
}

@test "the evidence names the nodes that were hit, and the master-eligible nodes that were not" {
    drill 'cluster nodes=4 eligible=3' 'run trials=2'
    names_nodes 'The faults hit n1 and n2, but never the master-eligible node n3.'
    drill cluster 'run factors.target=rolling factors.fault=pause'
    names_nodes 'The faults hit n1, n2 and n3, so every master-eligible node was hit.'
    drill cluster 'run factors.target=majority factors.fault=kill limits.quorum_loss=1s allow=[quorum_loss,unavailable_indices]'
    names_nodes 'The faults hit n1 and n2, but never the master-eligible node n3.'
}

@test "a failed command, a control trial and a spare's stop hit no node, and a watch has no faults" {
    drill cluster 'command stop fails' run
    names_nodes 'No fault hit any node.'
    drill cluster 'run factors.fault=noop limits.noop=1s'
    names_nodes 'No fault hit any node.'
    drill 'cluster study=sizes' run
    read_evidence
    grep 'but never the master-eligible nodes [^.]*n4 and n5\.' readme
    drill 'cluster supervised' 'after 3 watch node n1 kill' 'watch --every 250ms --for 15s'
    read_evidence
    [ "$(cat readme verify.txt summary.txt | grep -c 'fault hit\|faults hit')" -eq 0 ]
}

# add_incidents ROW...: each has a trial, a kind and a detail. Also writes the file audit.
add_incidents() {
    local row
    for row in "$@"; do
        sqlite3 drill.sqlite "INSERT INTO incident (study_id, n, trial_id, kind, detail) VALUES (1, 1, $row)"
    done
    python3 "$BATS_TEST_DIRNAME/../../seal/reseal.py" drill.sqlite
    read_evidence
    unwrapped python3 "$BATS_TEST_DIRNAME/../../../report/archive/audit.py" drill.tar.gz \
        "$(sqlite3 drill.sqlite 'SELECT hex(head) FROM study_seal')" > audit
    grep ' VERIFIED: the recording is unchanged' audit
}

# said_once TEXT FILE...
said_once() {
    local file
    for file in "${@:2}"; do
        [ "$(grep -oF "$1" "$file" | wc -l)" -eq 1 ]
    done
}

@test "the auditor reads every period of red health in full" {
    long="health was red for at least 4.7 s; indices $(seq -s ', ' -f 'logs-%g' 90) were unavailable, which the plan accepts"
    hook='health was red for at least 3.0 s during hooks.before_trial; index solo was unavailable, which the plan accepts'
    drill cluster 'run trials=2'
    add_incidents
    [ "$(cat readme verify.txt audit | grep -c ' health ')" -eq 0 ]
    add_incidents "2, 'health_red', '$long'" "NULL, 'health_red', '$hook'"
    said_once "health In trial 2, $long." readme verify.txt
    said_once "Outside the trials, $hook." readme verify.txt
    said_once "In trial 2: \"$long\"." audit
    said_once "Outside the trials: \"$hook\"." audit
    grep -F "In trial 2, $long (and 1 more: see the incidents)." summary.txt
}

@test "red health that fails a drill is said once, and a hook is not taken for a trial that was cut short" {
    red='health was red for at least 3.0 s; index orders was unavailable, which the plan does not accept'
    for trial in 1 NULL; do
        drill cluster run
        add_incidents "$trial, 'health_red', '$red'" "$trial, 'unplanned', '$red'"
        unwrapped rejoin summary drill.sqlite > summary.txt
        said_once "$red" readme verify.txt audit summary.txt
        rejoin gate drill.sqlite --format json | jq -r .warning | grep -F "$red"
    done
    grep -F "Outside the trials, $red." summary.txt
}
