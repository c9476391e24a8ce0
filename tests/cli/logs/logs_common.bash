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
