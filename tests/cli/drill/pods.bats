#!/usr/bin/env bats
# The command that kills a pod's JVM, on processes in a PID namespace of their own, as those of a container are.
# shellcheck disable=SC2154 # bats's
load ../common/sim_common.bash

setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
    unshare --pid --fork --mount-proc true 2> /dev/null || skip "needs the right to make a PID namespace"
    mkdir bin
    # A JVM that notes when it is asked to end; like Elasticsearch's launcher, it starts another
    cat > bin/java << 'END'
#!/bin/sh
trap 'echo asked >> asked' TERM
[ "$1" = server ] || "$0" server &
echo started >> started
while :; do sleep 0.05; done
END
    # kubectl [OPTION...] exec NODE -- COMMAND...
    cat > bin/kubectl << 'END'
#!/bin/sh
while [ "$1" != exec ]; do shift; done
shift 3
exec nsenter --target "$(cat "$POD")" --pid --mount --root "$@"
END
    chmod +x bin/*
    export PATH=$PWD/bin:$PATH POD=$PWD/pod
}

teardown() { [ ! -s pod ] || kill -KILL "$(cat pod)" 2> /dev/null || true; }

has_lines() { [ -e "$1" ] && [ "$(wc -l < "$1")" -eq "$2" ]; }

# pod N COMMAND...: runs it as process 1 of a pod, until N JVMs have started
pod() {
    rm -f started
    unshare --pid --fork --mount-proc "${@:2}" 3>&- &
    wait_for has_lines started "$1"
    pgrep -P $! > pod
}

# Runs the command of the example, with n1 for {node}
kill_pod() {
    python3 - "$BATS_TEST_DIRNAME/../../../data/plans/kubectl.yml" << 'END'
import subprocess, sys, yaml
command = yaml.safe_load(open(sys.argv[1]))["cluster"]["command"]["kill"]
sys.exit(subprocess.run([each.replace("{node}", "n1") for each in command], timeout=30).returncode)
END
}

@test "a killed pod is not asked to end, and is gone when the command returns" {
    pod 2 sh -c 'java & wait'
    kill_pod
    [ ! -d "/proc/$(cat pod)" ]
    [ ! -e asked ]
}

@test "a JVM that cannot be killed from inside its container is a failure" {
    pod 1 java server
    run kill_pod
    echo "$output"
    [ "$status" -ne 0 ]
}
