#!/usr/bin/env bats
# The simulator's lists of messages are up to date, and seeds that once broke a rule still pass.
# shellcheck disable=SC2154 # setup sets cases
load transcript.bash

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

# bats test_tags=thorough
@test "rare seeds: advice after harm, a lock that outlasts heal, a stall between two health polls, and odd faults" {
    local seed
    for seed in 2613 8061 15964 17471 14657 11649 100446 104340 57814983 57815104 126858365 126859649 \
        1000710432 1000710663 3000001863; do
        "$BIN/simulate" "$seed"
    done
}
