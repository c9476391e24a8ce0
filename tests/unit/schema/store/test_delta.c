#include "lib/mem.h"
#include "lib/str.h"
#include "schema/store/impl.h"
#include "tests/unit/unit.h"
#include <string.h>

#define MEMBER(name) "{\"id\":\"" name "\",\"name\":\"" name "\",\"roles\":null}"
#define BODY(members, voters) "{\"members\":[" members "],\"voters\":[" voters "]}"

static const char base[] =
	BODY(MEMBER("a") "," MEMBER("b") "," MEMBER("c") "," MEMBER("d"), "\"a\",\"b\",\"c\"");

/* Returns a delta from base with this body. */
static char *delta_with(const char *body)
{
	char digest[HASH_HEX_SIZE];

	hash_sha256_hex(base, strlen(base), digest);
	return mem_printf("{\"base\":\"%s\",\"delta\":%s}", digest, body);
}

static void assert_delta(const char *body, const char *shortened)
{
	struct snapshot *s = snapshot_parse_stored(body, strlen(body));
	mem_auto char *delta = delta_make(s, base), *expected = delta_with(shortened);
	mem_auto char *again = delta_apply(delta, base);

	assert_string_equal(delta, expected);
	assert_string_equal(again, body);
	snapshot_free(s);
}

static void a_delta_gives_the_same_bytes_again(void **state)
{
	assert_delta(base, BODY("[0,4]", "[0,3]"));
	assert_delta(BODY("", ""), BODY("", ""));
	assert_delta(BODY(MEMBER("a") "," MEMBER("c") "," MEMBER("d"), "\"c\",\"d\""),
		     BODY("[0,1],[2,2]", "[2,1],\"d\""));
	assert_delta(BODY(MEMBER("a") "," MEMBER("aa") "," MEMBER("b"), "\"b\",\"b\",\"a\""),
		     BODY("[0,1]," MEMBER("aa") ",[1,1]", "[1,1],\"b\",\"a\""));
}

static void a_delta_needs_the_base_that_it_names(void **state)
{
	mem_auto char *delta = delta_with(BODY("[0,1]", ""));
	char named[HASH_HEX_SIZE], digest[HASH_HEX_SIZE];

	hash_sha256_hex(base, strlen(base), digest);
	assert_true(delta_base_digest(delta, named));
	assert_string_equal(named, digest);
	assert_null(delta_apply(delta, BODY(MEMBER("x"), "")));
	assert_false(delta_base_digest(base, named));
	assert_false(delta_base_digest("{\"base\":\"12", named));
}

static void malformed_deltas_are_refused(void **state)
{
	static const char *const bodies[] = {
		BODY("[0,5]", ""),
		BODY("[4,1]", ""),
		BODY("[-1,2]", ""),
		BODY("[0,0]", ""),
		BODY("[0,2],[1,1]", ""),
		BODY("[0]", ""),
		BODY("[0,\"1\"]", ""),
		BODY("[1,9223372036854775807]", ""),
		"{\"other\":[[0,1]]}",
		"[]",
		"{",
	};

	for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
		mem_auto char *delta = delta_with(bodies[i]);

		assert_null(delta_apply(delta, base));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_delta_gives_the_same_bytes_again),
		cmocka_unit_test(a_delta_needs_the_base_that_it_names),
		cmocka_unit_test(malformed_deltas_are_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
