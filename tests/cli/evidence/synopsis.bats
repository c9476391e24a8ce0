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

# read_evidence: writes the files readme, verify and summary
read_evidence() {
    rm -f drill.tar.gz
    rejoin archive drill.sqlite -o drill.tar.gz
    unwrapped tar -xOf drill.tar.gz --wildcards '*/README.txt' > readme
    unwrapped rejoin verify drill.tar.gz > verify
    unwrapped rejoin summary drill.sqlite --full > summary
}

# names_nodes TEXT: all three have it
names_nodes() {
    read_evidence
    [ "$(grep -lF "nodes $1" readme verify summary | wc -l)" -eq 3 ]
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
    [ "$(cat readme verify summary | grep -c 'fault hit\|faults hit')" -eq 0 ]
}
