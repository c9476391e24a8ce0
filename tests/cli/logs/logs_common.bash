# shellcheck shell=bash
# Writes lines as the servers log them.

# The line that a node writes when it goes from one master to the next; "" is none.
# changed TIME NODE FROM TO TERM [REASON]; VERSION is that of the state
changed() {
    printf '[%s][INFO ][o.e.c.s.ClusterApplierService] [%s] master node changed {previous [%s], current [%s]}, term: %s, version: %s, reason: %s\n' \
        "$1" "$2" "${3:+{$3\}{id\}}" "${4:+{$4\}{id\}}" "$5" "${VERSION:-10}" "${6:-becoming candidate: onLeaderFailure}"
}

# says TIME NODE MESSAGE: any other line
says() {
    printf '[%s][INFO ][o.e.n.Node               ] [%s] %s\n' "$@"
}

# won TIME NODE TERM: the node has won an election
won() {
    printf '[%s][INFO ][o.e.c.s.MasterService    ] [%s] elected-as-master ([2] nodes joined)[x], term: %s, version: %s, delta: master node changed {previous [], current [{%s}{id}]}\n' \
        "$1" "$2" "$3" "${VERSION:-10}" "$2"
}

# complains TIME NODE [VERSION TERM]: one of the voters a, b and c has no master, and has last accepted this state
complains() {
    says "$1" "$2" "master not discovered or elected yet, an election requires at least 2 nodes with ids from [id-a, id-b, id-c], have only discovered non-quorum [{$2}{id-$2}{process}]; node term ${4:-5}, last-accepted version ${3:-10} in term ${4:-5}"
}

# entry CLASS TIME NODE MESSAGE: a line whose logger matters; T is the date and hour
entry() {
    printf '[%s][INFO ][o.e.%s] [%s] %s\n' "$T:$2" "$1" "$3" "$4"
}

# answer FILE...: sets $output, after checking that the lines of --anonymize tell the same
answer() {
    local sent again
    sent=$(rejoin logs --anonymize "$@")
    again=$(grep '^\[' <<< "$sent" | rejoin logs - | grep '^  \*' | sed 's/n[0-9]/n/g')
    diff <(grep '^  \*' <<< "$sent" | sed 's/n[0-9]/n/g') - <<< "$again"
    output=$(rejoin logs "$@")
    echo "$output"
}

json() {
    output=$(rejoin logs --format json "$@")
    echo "$output"
}

removes() { # TIME NODE MEMBER TERM VERSION
    entry c.s.MasterService "$1" "$2" "node-left[$3], term: $4, version: $5, delta: removed {x}"
}

removed() { # TIME NODE OTHER TERM VERSION
    entry c.s.ClusterApplierService "$1" "$2" "removed {{$3}{id}{process}}, term: $4, version: $5, reason: x"
}

frames() {
    for _ in $(seq 20); do printf '\tat a.B.c(B.java:1)\n'; done
}

member() { # NAME [ROLES]
    echo "{$1}{id-$1}{process-$1}{192.0.2.1}{192.0.2.1:9300}{${2:-dim}}{8.19.0}"
}
