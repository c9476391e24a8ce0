#include "lib/format/secret.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <jansson.h>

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

static void logs_lose_secrets_that_were_never_noted(void **state)
{
	static const char *const cases[][2] = {
		{"JVM arguments [-Xms1g, -Djavax.net.ssl.keyStorePassword=a b,c], -Xmx1g]\nnext\n",
		 "JVM arguments [-Xms1g, -Djavax.net.ssl.keyStorePassword=***, -Xmx1g]\nnext\n"},
		{"JVM arguments [-Dmy-agent.license_key=quince]",
		 "JVM arguments [-Dmy-agent.license_key=***]"},
		{"[-javaagent:/apm.jar=service=es;secret_token=quince, -Dx=1]",
		 "[-javaagent:/apm.jar=service=es;secret_token=***, -Dx=1]"},
		{"Picked up JAVA_TOOL_OPTIONS: -Dhttps.proxyPassword=quince -Xss1m",
		 "Picked up JAVA_TOOL_OPTIONS: -Dhttps.proxyPassword=*** -Xss1m"},
		{"+ ELASTIC_PASSWORD=quince", "+ ELASTIC_PASSWORD=***"},
		{"GET https://mail/send?token=quince&to=ops",
		 "GET https://mail/send?token=***&to=ops"},
		{"[-Dio.netty.noKeySetOptimization=true, -Des.path.home=/es]", NULL},
		{"added {{n1}{id}{rack_key=a},{n2}{id}}, password expired - for user", NULL},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_masked(secret_mask_log, cases[i][0],
			      cases[i][1] ? cases[i][1] : cases[i][0]);
	assert_masked(secret_mask_message, "quince", "quince");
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

/* A plan is recorded as it was written and as JSON, which heal must be able to read. */
static void assert_in_both_forms(const char *command, const char *wanted)
{
	json_auto_t *given = json_pack("{ss ss}", "command", command, "next", "it's here");
	mem_auto char *json = json_dumps(given, JSON_COMPACT);
	mem_auto char *masked_json = secret_without_credentials(json);
	mem_auto char *masked = secret_without_credentials(command);
	mem_auto char *again = secret_without_credentials(masked);
	json_auto_t *got = json_loads(masked_json, 0, NULL);

	assert_string_equal(masked, wanted);
	assert_string_equal(again, wanted);
	assert_non_null(got);
	assert_string_equal(json_string_value(json_object_get(got, "command")), wanted);
	assert_string_equal(json_string_value(json_object_get(got, "next")), "it's here");
}

static void other_spellings_lose_their_credentials(void **state)
{
	/* What comes before the secret, the secret, and what follows it. */
	static const char *const cases[][3] = {
		{"curl 'h?a=1&b=2' -H 'Accept: a; q=1' -d '{\"a\":1}' -u ops:", "fig1", " h"},
		{"curl -u 'ops:", "f\"i\\g 2", "' h"},
		{"curl -u \"ops:", "fi'g3", "\" h"},
		{"curl -u ops:", "/fi\\$g4", " h"},
		{"curl -u ops:'", "fi$g 32", "' h"},
		{"curl -u \"ops\":\"", "fig33", "\" h"},
		{"curl -u \"$OPS\":", "fig34", " h"},
		{"curl -u \":", "fig 37", "\" h"},
		{"ES_AUTH=ops:\"", "fig 38", "\" ./check"},
		{"curl -u 'ops:'", "fig39", " h"},
		{"curl -u ops:'", "-fig40", "' h"},
		{"curl -u ops:\"", "/fig41", "\" h"},
		{"PGPASSWORD='", "-fig42", "' psql"},
		{"curl -H 'X-Api-Key: ", "-fig43", "' h"},
		{"curl h 2>&1 -u ops:", "fig35", ""},
		{"curl -H 'Authorization: Basic ", "/fig36==", "' h"},
		{"set -e\nPGPASSWORD=", "fig5", " psql\n"},
		{"cd /&&MYSQL_PWD=", "fig6", " mysql"},
		{"ES_PASS='", "fig 7", "' ./check"},
		{"AWS_SECRET_ACCESS_KEY=", "fig8", " aws s3 ls"},
		{"ES_AUTH=ops:", "fig9", " ./check"},
		{"mysql -P3306 -p", "fig10", " shop"},
		{"redis-cli -p 6379 -a ", "fig11", " ping"},
		{"sshpass -p ", "fig12", " ssh -p 22 h"},
		{"ipmitool -p 623 -P ", "fig13", " power status"},
		{"mongosh -u ops -p ", "fig14", ""},
		{"ldapsearch -w ", "fig15", ""},
		{"http -a ops:", "fig16", " h"},
		{"check --auth ops:", "fig17", ""},
		{"curl -H 'X-Api-Key: ", "fig18", "' h"},
		{"curl -H \"PRIVATE-TOKEN: ", "fig19", "\" h"},
		{"curl -H 'Authorization: GenieKey ", "fig20", "' h"},
		{"curl -H 'Cookie: ", "a=fig21; b=fig22", "' h"},
		{"curl -b sid=", "fig23", " h"},
		{"curl 'h?access_token=", "fig24", "&a=1'"},
		{"curl -d '{\"user\":\"ops\",\"password\": \"", "fig 25", "\"}' h"},
		{"curl --oauth2-bearer ", "fig26", " h"},
		{"java -Des.password=", "fig27", " Check"},
		{"sqlcmd -password ", "fig28", ""},
		{"echo -n ops:", "fig29", " | base64"},
		{"get(h, auth=('ops', '", "fig30", "'))"},
		{"curl https://hooks.slack.com/services/", "T0/B0/fig31", ""},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		mem_auto char *command =
			mem_printf("%s%s%s", cases[i][0], cases[i][1], cases[i][2]);
		mem_auto char *wanted = mem_printf("%s***%s", cases[i][0], cases[i][2]);

		assert_in_both_forms(command, wanted);
	}
}

static void commands_without_a_secret_stay(void **state)
{
	static const char *const commands[] = {
		"mysql -p shop",
		"ssh -p 22 -o PasswordAuthentication=no h",
		"printf 'ops:%s' \"$PW\" | base64",
		"echo state:up | tee log",
		"psql --no-password shop",
		"ansible-playbook --ask-pass stop.yml",
		"curl -u ops:\"$PW\" h",
		"curl -u ops",
		"curl -u",
		"curl -u 'ops:' h",
		"curl -u ops:",
		"BYPASS=1 USE_AUTH=true OLD_PWD=/srv ./check",
		"curl -H \"X-Api-Key: $KEY\" \"h?token=$TOKEN\"",
		"curl 'h?a&b'; docker exec -u root:root es1 true",
	};

	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
		assert_in_both_forms(commands[i], commands[i]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(messages_lose_every_noted_value),
		cmocka_unit_test(logs_lose_secrets_that_were_never_noted),
		cmocka_unit_test(logs_stay_readable),
		cmocka_unit_test(urls_lose_their_credentials),
		cmocka_unit_test(commands_lose_their_credentials),
		cmocka_unit_test(other_spellings_lose_their_credentials),
		cmocka_unit_test(commands_without_a_secret_stay),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
