#!/usr/bin/env bats
# What reports and gate make of a failover that never ended. cli/evidence/released.bats has the verdicts.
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
    rejoin metrics zones.sqlite > metrics
    grep '^rejoin_usable_seconds.*"worst"} 5\.' metrics
    grep '^rejoin_usable_lower_bound_seconds.*"worst"} 5\.' metrics
    grep '^rejoin_usable_upper_bound_seconds.*"worst"} +Inf' metrics
}

@test "a drill that does not time failovers gets no such bound" {
    lose_zones unprobed probe.usable=false
    [ "$(judged unprobed 'failover.max<3s')" = 'undecided 0' ]
    lose_zones zones
    [ "$(judged zones 'failover.max<3s' --from fault_done)" = 'undecided 0' ]
    drill spared '' factors.target=non_master
    [ "$(judged spared 'failover.max<3s')" = 'undecided 0' ]
}
