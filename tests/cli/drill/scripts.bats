#!/usr/bin/env bats
# Drills on the simulated clock do just what tests/cases/drills says. "UPDATE=1 make test T=scripts" writes that anew.

setup() {
    cases=$BATS_TEST_DIRNAME/../../cases/drills
    cd "$BATS_TEST_TMPDIR" || return 1
}

# has_transcript NAME
has_transcript() {
    local script=$cases/$1.txt transcript=$1.txt
    "$BIN/simulate" --script < "$script" > whole
    sed -E -f "$cases/messages.sed" whole > "$transcript"
    run grep -B 40 ' breaks: ' "$transcript"
    echo "$output"
    [ "$status" -eq 1 ]
    [ -z "${UPDATE:-}" ] || cp "$transcript" "$script"
    diff -u -F '^# ' "$script" "$transcript"
}

# bats test_tags=thorough
@test "each fault and each target" { has_transcript faults; }

# bats test_tags=thorough
@test "troubles of the cluster and of the collector" { has_transcript troubles; }

# bats test_tags=thorough
@test "commands and hooks that go wrong" { has_transcript commands; }

# bats test_tags=thorough
@test "the login while a node is kept down" { has_transcript keepalive; }

# bats test_tags=thorough
@test "hooks.before_stop and hooks.after_rejoin" { has_transcript runbook; }

# bats test_tags=thorough
@test "probes" { has_transcript probes; }

# bats test_tags=thorough
@test "when the outage begins" { has_transcript onset; }

# bats test_tags=thorough
@test "logs and counters" { has_transcript logs; }

# bats test_tags=thorough
@test "pods, and nodes that rejoin has made" { has_transcript drivers; }

# bats test_tags=thorough
@test "Docker, Kubernetes, ssh, and what else a stop must wait for" { has_transcript platforms; }

# bats test_tags=thorough
@test "runs that end early, and go on" { has_transcript sessions; }

# bats test_tags=thorough
@test "heal" { has_transcript heal; }

# bats test_tags=thorough
@test "what stays of a trial that is cut short" { has_transcript interruptions; }

@test "verdicts, and the exit codes of run and gate" { has_transcript verdicts; }

# bats test_tags=thorough
@test "waits for shards, and for a node that cannot be reached" { has_transcript waits; }

# bats test_tags=thorough
@test "watch" { has_transcript watch; }

# bats test_tags=thorough
@test "what a cluster held and copied" { has_transcript amounts; }

# bats test_tags=thorough
@test "the target data, and what rejoin refuses to rebuild" { has_transcript data_target; }

# bats test_tags=thorough
@test "a data node is kept down until its shards are rebuilt" { has_transcript rebuilds; }

# bats test_tags=thorough
@test "what becomes of a rebuild if something else goes wrong" { has_transcript rebuild_results; }

# bats test_tags=thorough
@test "the progress of a rebuild on a terminal" { has_transcript progress; }

# Otherwise UPDATE=1 would copy a reworded message into every case.
@test "a message that many cases have stands in messages.sed" {
    grep -hE '^[-+ ]*(\||ok|!!?|\?\?) [^[]' "$cases"/*.txt | sort | uniq -c | sort -rn | head -n 3 | tee most
    [ "$(awk 'NR == 1 { print $1 }' most)" -lt 10 ]
}

# Otherwise rewording a message would silently turn off the simulator's rule for it.
@test "every cause that the simulator looks for is something that rejoin says" {
    sed -nE 's/^\t\{"([^"]+)",.*/\1/p' "$cases/../../sim/evidence.c" > causes
    [ "$(wc -l < causes)" -gt 30 ]
    # Join the string literals that continue on the next line.
    find "$cases"/../../../{collector,schema,lib} -name '*.[ch]' -exec sed -zE 's/"[ \\]*\n\s*"//g' {} + |
        grep -ao '".*"' > literals
    while IFS= read -r words; do
        echo "$words"
        grep -qF -- "${words# }" literals "$cases"/*.txt
    done < causes
}

@test "check: is the cluster ready?" { has_transcript ready; }

@test "check: would a node come back?" { has_transcript come_back; }

@test "check: shards that are too large to come back" { has_transcript large_shards; }

@test "check: the loss of a data node" { has_transcript lost_nodes; }

@test "check: certificates" { has_transcript certificates; }

# bats test_tags=thorough
@test "rare seeds: advice after harm, a lock that outlasts heal, a stall between two health polls, and odd faults" {
    local seed
    for seed in 2613 8061 15964 17471 14657 11649 100446 104340 57814983 57815104 126858365 126859649; do
        "$BIN/simulate" "$seed"
    done
}
