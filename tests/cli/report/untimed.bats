#!/usr/bin/env bats
# What reports and gate make of a failover that never ended, a time that was not measured, and a node that never left.
# cli/evidence/released.bats has the verdicts.
# shellcheck disable=SC2154 # run sets status and output

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

# drill NAME PROPERTIES ARGUMENT...: a simulated drill with these arguments of run, in NAME.sqlite
drill() {
    printf '$ cluster %s\n$ run order.seed=1 %s\n$ sql VACUUM INTO %s\n' "$2" "${*:3}" "'$PWD/$1.sqlite'" |
        simulate --script > "$1.txt"
}

# judged NAME REQUIREMENT [OPTION...]: the verdict and the number of trials of each set-up
judged() {
    rejoin gate "$1.sqlite" --require "$2" "${@:3}" --format json |
        jq -r --arg text "$2" '[.results[] | select(.require == $text) | "\(.verdict) \(.n)"] | join(", ")'
}

# Zone a has the master, and zone b the quorum.
lose_zones() {
    drill "$1" no_zones factors.fault=kill factors.target=each_zone "'cluster.zones.nodes={a: [n1], b: [n2, n3]}'" \
        limits.quorum_loss=5s 'allow=[quorum_loss,unavailable_indices]' "${@:2}"
}

@test "a failover that never ended counts with the lower bound of its re-election" {
    lose_zones zones
    [ "$(judged zones 'failover.max<3s')" = 'fail 2' ]
    [ "$(judged zones 'failover.max<30s')" = 'undecided 2' ]
    [ "$(judged zones 'failover.min<3s')" = 'pass 2' ]
    [ "$(rejoin summary zones.sqlite | grep '^3 master-eligible, kill  *2 ' | grep -o '≥ 5\.' | wc -l)" -eq 2 ]
    rejoin list zones.sqlite | grep ' ≥ 5\.'
    rejoin list zones.sqlite --format csv | grep ',2,timed out,'
    rejoin metrics zones.sqlite > prom
    grep '^rejoin_usable_seconds.*"worst"} 5\.' prom
    grep '^rejoin_usable_lower_bound_seconds.*"worst"} 5\.' prom
    grep '^rejoin_usable_upper_bound_seconds.*"worst"} +Inf' prom
}

@test "a drill that does not time failovers gets no such bound" {
    lose_zones unprobed probe.usable=false
    [ "$(judged unprobed 'failover.max<3s')" = 'undecided 0' ]
    lose_zones zones
    [ "$(judged zones 'failover.max<3s' --from fault_done)" = 'undecided 0' ]
    drill spared '' factors.target=non_master
    [ "$(judged spared 'failover.max<3s')" = 'undecided 0' ]
}

@test "an election that was not timed may have had any length" {
    # The election outlasts the shorter pause.
    drill late election=5 factors.fault=pause 'factors.for=[1s,6s,20s]'
    for time in detection reelection agreement lasting; do
        [ "$(judged late "$time.max<1m" --by fault)" = 'undecided 1' ]
    done
    rejoin gate late.sqlite --by fault --require 'lasting.max<1m' | grep 'unknown in 1 trial'
    [ "$(judged late 'lasting.max<1s' --by fault)" = 'fail 1' ]
    [ "$(judged late 'lasting.min<1m' --by fault)" = 'pass 1' ]
    [ "$(judged late 'lasting.min>1s' --by fault)" = 'undecided 1' ]
    [ "$(judged late 'lasting.max<1m' --by fault --where for=1s,for=20s)" = 'pass 1' ]
}

@test "the rejoin is unknown if one node came back before the other had exited" {
    simulate --script > early.txt << END
$ cluster nodes=5 exit=3 boot=0.3 supervised
$ after 0.1 stop node n1 kill
$ run order.seed=1 trials=2 factors.target=2 allow=[quorum_loss,unavailable_indices]
$ sql VACUUM INTO '$PWD/early.sqlite'
END
    for time in boot rejoin rejoin_all green; do
        [ "$(judged early "$time.max<1m")" = 'undecided 1' ]
    done
    [ "$(judged early 'node_away.max<1m')" = 'pass 2' ]
}

@test "a trial needs no time of something that did not happen" {
    drill all '' 'factors.fault=[stop,pause,noop]' 'factors.target=[master,non_master]' limits.noop=1s
    [ "$(judged all 'shutdown.max<1m' --by size --where fault=stop,fault=pause)" = 'pass 2' ]
    for time in detection reelection agreement spread lasting failover boot; do
        [ "$(judged all "$time.max<1m" --by size --where fault=stop,fault=pause)" = 'pass 2' ]
    done
    [ "$(judged all 'failover.max<1m' --by fault)" = 'pass 1, pass 1' ]
    lose_zones zones
    [ "$(judged zones 'recovery.max<1m')" = 'pass 1' ]
    [ "$(judged zones 'spread.max<1m')" = 'pass 1' ]
}

# n_rejoins NAME: how many rejoin times each set-up has
n_rejoins() { rejoin summary "$1.sqlite" --metric rejoin --format json | jq '.. | objects | select(.metric? == "rejoin") | .n' | xargs; }

@test "a node that never left the cluster has no rejoin time, and an upper limit passes if no node left" {
    # Without a quorum, the cluster removes no node.
    drill paused '' factors.fault=pause 'factors.target=[master,majority]' trials=3 limits.quorum_loss=2s \
        'allow=[quorum_loss,unavailable_indices]'
    [ "$(n_rejoins paused)" = '3 0' ]
    rejoin summary paused.sqlite | grep 'In 3 trials, the node never left the cluster'
    [ "$(judged paused 'rejoin.max<1ms')" = 'undecided 3, pass 3' ]
    [ "$(judged paused 'rejoin.min>1m')" = 'fail 3, undecided 0' ]
    [ "$(judged paused 'rejoin.p99<1m')" = 'undecided 3, pass 3' ]
    [ "$(judged paused 'rejoin.max<1m' --by fault)" = 'pass 3' ]
}

@test "nodes that never left do not lower a percentile of the rejoin" {
    drill mixed boot=12 'factors.fault=[stop,pause,partition]' factors.for=2s trials=6
    [ "$(judged mixed 'rejoin.median<5s' --by size)" = 'fail 6' ]
    [ "$(judged mixed 'rejoin.min<5s' --by size)" = 'fail 6' ]
    [ "$(judged mixed 'rejoin.median<20s' --by size)" = 'pass 6' ]
}

@test "several victims that are never removed have no rejoin time, but restarted ones have" {
    drill majority '' 'factors.fault=[kill,pause,partition]' factors.target=majority limits.quorum_loss=2s \
        'allow=[quorum_loss,unavailable_indices]'
    [ "$(n_rejoins majority)" = '1 0 0' ]
}

@test "after a fault of a given length, a limit on the rejoin is only met if no node has left" {
    drill brief '' factors.fault=pause 'factors.for=[1s,10s]'
    [ "$(n_rejoins brief)" = '0 0' ]
    [ "$(judged brief 'rejoin.max<1m')" = 'undecided 0' ]
    [ "$(judged brief 'rejoin.max<1ms' --where for=1s)" = 'pass 1' ]
    [ "$(judged brief 'rejoin.min>1ms' --where for=1s)" = 'undecided 0' ]
}

@test "the line of a trial has a rejoin time only if the node was removed" {
    simulate --script > said << 'END'
$ cluster terminal
$ run factors.fault=disk allow=[shared_disk]
$ says , rejoin at most
$ cluster terminal removal=60
$ run factors.fault=disk allow=[shared_disk] factors.target=non_master
$ says disk frozen: recovered
$ omits , rejoin at most
END
}
