#!/usr/bin/env bats
# A node is asked for a change only after a poll has shown its new master. "Works again" allows for that delay.
# shellcheck disable=SC2154 # sim_start's
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }
teardown() { sim_end; }

@test "with slow polls, 'works again' begins where the cluster may first have had a master" {
    rejoin run "$sim/plan.yml" --yes --db d.sqlite --set probe.usable=true --set poll.fast=500ms --set poll.timeout=2s
    # Without the time that the request took, the interval reaches back to the node's last poll without the master.
    [ "$(sqlite3 -readonly d.sqlite "
        SELECT u.lo_us - (c.done_us - c.sent_us) <= max(0, max(m.lo_us) - s.issued_us) + 1000, u.lo_us < u.hi_us
        FROM metric u JOIN change_probe c USING (trial_id) JOIN step s USING (trial_id)
        JOIN master_change m ON m.trial_id = u.trial_id AND m.node_id = c.node_id AND m.hi_us <= c.sent_us
        WHERE u.metric = 'usable' AND c.acked AND s.action = 'stop'")" = '1|1' ]
    rejoin verify d.sqlite
}
