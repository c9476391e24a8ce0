#!/usr/bin/env bats
# rejoin logs on files that the user may not read, as the servers' packages install them.

setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
    mkdir logs
    cp "$BATS_TEST_DIRNAME/../../cases/logs/elasticsearch-9.2.0/failover.log" logs/prod.log
    # Without these capabilities, the modes of files count for root, too.
    ((EUID != 0)) || unprivileged=(setpriv --bounding-set "-dac_override,-dac_read_search" --inh-caps -all)
    "${unprivileged[@]}" true || skip "root cannot drop its capabilities here"
}

teardown() { chmod 755 logs; }

# denied PATH NAMED: the error names the cause and the remedy
denied() {
    run "${unprivileged[@]}" rejoin logs "$1"
    echo "$output"
    [ "$status" -eq 3 ]
    [[ $output == *"cannot read $2: Permission denied; run rejoin with sudo"* ]]
}

@test "a folder that may not be read is not called empty" {
    chmod 000 logs
    denied logs logs
    denied logs/prod.log logs/prod.log
}

@test "a log that may not be read matters more than a file beside it that is no log" {
    echo other > logs/gc.log
    chmod 000 logs/prod.log
    denied logs logs/prod.log
    denied logs/prod.log logs/prod.log
}
