# shellcheck shell=bash disable=SC2154 # sim_common.bash sets sim
# What the tests of the evidence share. They need sim_common.bash.

# says STATUS TEXT ARGUMENT...
says() {
    run rejoin "${@:3}"
    echo "rejoin ${*:3}: $status: $output"
    [ "$status" -eq "$1" ]
    [[ $output == *"$2"* ]]
}

# edit_freely DB SQL: the SQL may use PRAGMA writable_schema, which newer sqlite3 shells ignore by default
edit_freely() {
    sqlite3 -bail -cmd '.dbconfig defensive off' "$@" > /dev/null
}

make_keys() {
    openssl genpkey -algorithm ed25519 -out seal.key
    openssl pkey -in seal.key -pubout -out seal.pub
}

# in_format VERSION FROM TO: the same study, as that release would have recorded it
in_format() {
    local released=${BASH_SOURCE[0]%/*}/../../released/$1.sqlite
    {
        sqlite3 "$released" "SELECT sql || ';' FROM sqlite_schema WHERE sql NOT NULL"
        echo "PRAGMA user_version = $(sqlite3 "$released" 'PRAGMA user_version'); PRAGMA application_id = 0x524A494E;"
        sqlite3 "$released" "SELECT printf('INSERT INTO main.%s (%s) SELECT %s FROM new.%s;', t.name, group_concat(c.name),
            group_concat(c.name), t.name) FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table' GROUP BY t.name" |
            sed "1i ATTACH '$2' AS new;"
    } | sqlite3 -bail -cmd 'PRAGMA synchronous = OFF' "$3"
    python3 "${BASH_SOURCE[0]%/*}/../../seal/reseal.py" "$3"
}

# launder OPTION...: tests/seal/launder.py on a signed drill of the simulated cluster, in this format and that of 1.2.0
launder() {
    make_keys
    rejoin run "$sim/plan.yml" --yes --db new.sqlite --sign-key seal.key
    rejoin sign new.sqlite --name 'A. Person' --decision rejected
    in_format 1.2.0 new.sqlite old.sqlite
    python3 "${BASH_SOURCE[0]%/*}/../../seal/launder.py" "$sim/plan.yml" seal.key new.sqlite old.sqlite "$@"
}
