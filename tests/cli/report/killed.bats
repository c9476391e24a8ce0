#!/usr/bin/env bats
# The result of run says if a stop has ended in a kill.

@test "the result says that a stopped node was killed, and only then" {
    simulate --script > "$BATS_TEST_TMPDIR/transcript" << 'END'
$ cluster driver=docker exit=15
$ run cluster.docker.stop_timeout=10s
$ has In trial 1, a stopped node did not exit in time, so it was killed.
$ cluster driver=docker exit=15
$ run cluster.docker.stop_timeout=10s trials=2
$ has so it was killed (and 1 more
$ cluster driver=docker exit=15
$ run cluster.docker.stop_timeout=20s
$ lacks did not exit
END
}

@test "without a kill command, reports do not claim a kill" {
    simulate --script > "$BATS_TEST_TMPDIR/transcript" << 'END'
$ cluster no_kill
$ command stop idles
$ after 8 'stop idles' node n1 stop
$ run limits.reelection=2s
$ report summary
$ has so rejoin repeated the stop
$ lacks killed
END
}
