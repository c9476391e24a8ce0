#!/usr/bin/env bats
# schema/embed.awk: what the SQL files become.

setup() {
    cd "$BATS_TEST_TMPDIR" || exit 1
    embed=$BATS_TEST_DIRNAME/../../../schema/embed.awk
    mkdir -p sql
    printf 'CREATE TABLE t ( -- the "back\\slash"\n\tx INTEGER\n);\n' > schema.sql
}

@test "texts come back from the C as they were" {
    printf -- '-- name: odd\n-- gone\nSELECT "a\\b", '"'??('"', -- stays\n\t?1;\n' > sql/a.sql
    awk -v out=h -f "$embed" schema.sql sql/a.sql > sql.h
    awk -v out=c -f "$embed" schema.sql sql/a.sql | sed 's|schema/sql.h|sql.h|' > sql.c
    printf '#include "sql.h"\n#include <stdio.h>\nint main(void)\n{\n
        fputs(sql_schema, stdout);\n
        fputs(sql_texts[SQL_ODD].text, stdout);\n}\n' > main.c
    "${CC:-$("$BATS_TEST_DIRNAME/../../../.ci/libraries" compiler)}" -std=gnu23 -Wall -Werror -o main main.c sql.c
    ./main > got
    { cat schema.sql; grep -v -e '^-- ' sql/a.sql; } | diff - got
}

@test "a statement that writes becomes a struct and a function" {
    printf 'CREATE TABLE t (\n\tt_id INTEGER PRIMARY KEY,\n\tx INTEGER,\n\ty TEXT\n);\n' > schema.sql
    printf -- '-- name: add_t\nINSERT INTO t (x, y) VALUES (nullif(?1, -1), ?2);\n' > sql/write.sql
    printf -- '-- name: set_y\nUPDATE t SET y = coalesce(?2, y) WHERE t_id = ?1;\n' >> sql/write.sql
    run awk -v out=h -f "$embed" schema.sql sql/write.sql
    [[ $output == *'struct store_t {
	int64_t x;
	const char *y;
};
int store_add_t(struct store *store, const struct store_t *row, int64_t *ret_id, struct err *err);

struct store_set_y {
	int64_t t_id;
	const char *y;
};
int store_set_y(struct store *store, const struct store_set_y *row, struct err *err);'* ]]
}

@test "mistakes are named with file and line" {
    printf 'SELECT 1;\n' > sql/a.sql
    run awk -v out=c -f "$embed" sql/a.sql
    [ "$status" -eq 1 ]
    [ "$output" = "sql/a.sql:1: SQL before the first heading" ]

    printf -- '-- name: one\nSELECT 1;\n-- name: one\nSELECT 2;\n' > sql/a.sql
    run awk -v out=c -f "$embed" sql/a.sql
    [ "$output" = "sql/a.sql:3: statement one is there twice" ]

    printf -- '-- name: one\n' > sql/a.sql
    run awk -v out=h -f "$embed" sql/a.sql
    [ "$status" -eq 1 ]
    [[ "$output" == *"statement one is empty"* ]]
}
