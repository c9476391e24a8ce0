# shellcheck shell=bash
# A drill on a cluster that has an anomaly: see tests/fake/sim_anomaly.py. Its limits.reelection is 10 minutes, so a drill
# that sits an outage out gets ^C and exits with another code than the tests expect.
load ../common/sim_common.bash

# cluster KEY=VALUE...: starts one in a new folder, which becomes the current one
cluster() {
    sim=$(mktemp -d "$BATS_TEST_TMPDIR/sim.XXXXXX")
    python3 "$BATS_TEST_DIRNAME/../../fake/sim_anomaly.py" "$sim" "$@" 3>&- &
    sim_pid=$!
    wait_for test -e "$sim/plan.yml"
    cd "$sim" || return 1
}

cluster_end() {
    [ -z "${sim_pid:-}" ] || sim_end
    sim_pid=
}

# drill OPTION...: records into d.sqlite and sets code. The output goes into ran, the summary into said.
drill() {
    code=0
    timeout -s INT 120 rejoin run plan.yml --yes --db d.sqlite "$@" > ran 2>&1 3>&- || code=$?
    rejoin summary d.sqlite | tr -s ' \n' ' ' > said
    cat log ran said
    echo "exit code $code"
    rejoin verify d.sqlite
}

n_stops() { grep -c ' stop n[0-9]*$' <(grep -v anomaly log); }
sql() { sqlite3 -readonly d.sqlite "$1"; }

# The gate with a requirement that any trial meets. It writes into gated, and prints its exit code.
gate_code() {
    local gate=0
    rejoin gate d.sqlite --require 'lasting.max<60m' > gated || gate=$?
    echo "$gate"
}
