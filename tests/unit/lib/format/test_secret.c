#include "lib/format/secret.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"

static void assert_masked(void (*mask)(struct str *), const char *text, const char *wanted)
{
	str_auto struct str masked = STR_INIT;

	str_add(&masked, text);
	mask(&masked);
	assert_string_equal(masked.s, wanted);
}

/* Each case is a text and the expected result. NULL means that the text stays as it is. */
static void assert_without_credentials(const char *const cases[][2], size_t count)
{
	for (size_t i = 0; i < count; i++) {
		mem_auto char *masked = secret_without_credentials(cases[i][0]);

		assert_string_equal(masked, cases[i][1] ? cases[i][1] : cases[i][0]);
	}
}

static void messages_lose_every_noted_value(void **state)
{
	secret_note("plum-4711");
	secret_note("4711-pie");
	secret_note_variable("REGION", "north-pole\nsouth-pole");
	secret_note_variable("DEBUG", "1");
	secret_note_variable("UNSET", NULL);
	assert_masked(secret_mask_message, "-pplum-4711-pie, exit 1", "-p***, exit 1");
	assert_masked(secret_mask_message, "at the south-pole", "at the ***");
	assert_masked(secret_mask_message, "", "");
}

static void logs_stay_readable(void **state)
{
	secret_note("elastic");
	secret_note_variable("NODE", "es-node-1");
	secret_note_variable("API_TOKEN", "fig-0815");
	assert_masked(secret_mask_log, "org.elasticsearch es-node-1 pw=elastic fig-0815",
		      "org.elasticsearch es-node-1 pw=*** ***");
}

static void urls_lose_their_credentials(void **state)
{
	static const char *const cases[][2] = {
		{"curl https://ops:k@iwi@host/a@b", "curl https://ops:***@host/a@b"},
		{"http://t0ken@host amqp://u:lime@h", "http://***@host amqp://u:***@h"},
		{"https://t0ken:@host", "https://***:@host"},
		{"ssh://ops@host", NULL},
		{"https://ops:$PASSWORD@host", NULL},
		{"[\"http://es1:9200\",\"ops@host\"] ://", NULL},
	};

	assert_without_credentials(cases, sizeof cases / sizeof *cases);
	assert_masked(secret_mask_message, "bad password k@iwi", "bad password ***");
}

static void commands_lose_their_credentials(void **state)
{
	static const char *const cases[][2] = {
		{"curl -fsS -u ops:pear1 h; curl -sSu ops:pear2 h",
		 "curl -fsS -u ops:*** h; curl -sSu ops:*** h"},
		{"curl --user='ops:pear 3' h", "curl --user='ops:***' h"},
		{"curl h \\\n -uops:pear4", "curl h \\\n -uops:***"},
		{"[\"curl\",\"-u\",\"ops:pear5\",\"h\"]", "[\"curl\",\"-u\",\"ops:***\",\"h\"]"},
		{"\"curl -u \\\"ops:pear 6\\\" h\"", "\"curl -u \\\"ops:***\\\" h\""},
		{"curl -H 'Authorization: ApiKey cGVhcg==' h",
		 "curl -H 'Authorization: ApiKey ***' h"},
		{"wget --http-password=pear7 h", "wget --http-password=*** h"},
		{"\"PGPASSWORD=pear8 psql --token pear9\"", "\"PGPASSWORD=*** psql --token ***\""},
		{"curl -u \"ops:$PASSWORD\" -H \"Authorization: Bearer $TOKEN\" h", NULL},
		{"rejoin run --password-env ES_PASSWORD --api-key-file key", NULL},
		{"curl h && docker exec -u 1000:1000 es1 true", NULL},
		{"{\"cut\":\"curl h\",\"stop\":[\"docker\",\"exec\",\"-u\",\"1000:1000\"]}", NULL},
		{"{\"a\":\"mysql --password\",\"b\":[\"--token\"],\"c\":\"TOKEN=\",\"d\":1}", NULL},
	};

	assert_without_credentials(cases, sizeof cases / sizeof *cases);
	assert_masked(secret_mask_message, "bad password pear 3", "bad password ***");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(messages_lose_every_noted_value),
		cmocka_unit_test(logs_stay_readable),
		cmocka_unit_test(urls_lose_their_credentials),
		cmocka_unit_test(commands_lose_their_credentials),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
