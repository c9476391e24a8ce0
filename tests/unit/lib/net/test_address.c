#include "lib/mem.h"
#include "lib/net/address.h"
#include "tests/unit/unit.h"
#include <fcntl.h>
#include <sched.h>
#include <string.h>
#include <unistd.h>

static void own_addresses(void **state)
{
	(void)state;
	assert_true(address_is_own("127.0.0.1"));
	assert_true(address_is_own("127.9.8.7"));
	assert_true(address_is_own("0.0.0.0"));	   /* in URLs, it means this machine */
	assert_false(address_is_own("192.0.2.1")); /* RFC 5737: nobody has it */
	assert_false(address_is_own("localhost"));
	assert_false(address_is_own(NULL));
}

/* Hosts with keepalived or HAProxy can bind to any address. */
static void any_address_can_be_bound_to(void **state)
{
	int fd;
	bool may;

	(void)state;
	if (unshare(CLONE_NEWNET) && unshare(CLONE_NEWUSER | CLONE_NEWNET))
		skip(); /* without a network of its own, the test would change this machine's */
	fd = open("/proc/sys/net/ipv4/ip_nonlocal_bind", O_WRONLY | O_CLOEXEC);
	may = fd >= 0 && write(fd, "1", 1) == 1;
	if (fd >= 0)
		close(fd);
	if (!may)
		skip();
	assert_false(address_is_own("192.0.2.1"));
	assert_true(address_is_own("127.0.0.1"));
}

static void parts_of_urls(void **state)
{
	static const char *const cases[][3] = {
		{"http://es1:9200", "es1", "9200"},
		{"https://es1", "es1", "443"},
		{"http://10.0.0.1", "10.0.0.1", "80"},
		{"http://[::1]:9200", "::1", "9200"},
		{"https://[2001:db8::1]", "2001:db8::1", "443"},
		{"http://[2001:db8:0:0:0:0:0:1]:9200", "2001:db8:0:0:0:0:0:1", "9200"},
		{"http://ES_1:9200", "ES_1", "9200"},
		{"http://es1:x", "es1", "0"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		mem_auto char *host = address_host(cases[i][0]);
		mem_auto char *port = mem_printf("%d", address_port(cases[i][0]));

		assert_string_equal(host, cases[i][1]);
		assert_string_equal(port, cases[i][2]);
	}
	assert_string_equal(address_path("http://[::1]:9200/_nodes?a=b://c"), "/_nodes?a=b://c");
	assert_string_equal(address_path("es1:9200"), "");
	assert_string_equal(address_after_scheme("es1:9200"), "es1:9200");
	assert_true(address_is_ip("10.0.0.1") && address_is_ip("::1"));
	assert_false(address_is_ip("es1") || address_is_ip("[::1]"));
}

static void only_plain_spellings_are_loopback(void **state)
{
	static const char *const loopback[] = {
		"http://localhost:9200", "http://127.0.0.1", "https://127.9.8.7:1/a b",
		"http://[::1]:9200",	 "localhost",	     "127.0.0.1"};
	static const char *const others[] = {"http://127.example.com",
					     "http://localhost.example.com",
					     "http://localhost:1@example.com",
					     "http://127.1",
					     "http://2130706433",
					     "http://127.0.0.01",
					     "http://%6cocalhost",
					     "http://[::1]x",
					     "http://[::2]",
					     "es1",
					     ""};

	(void)state;
	for (size_t i = 0; i < sizeof loopback / sizeof *loopback; i++)
		assert_true(address_is_loopback(loopback[i]));
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		assert_false(address_is_loopback(others[i]));
}

static void endpoints_of_nodes(void **state)
{
	struct address_endpoint at;

	(void)state;
	assert_true(address_read_endpoint("es1/10.0.0.1:9300", &at));
	assert_string_equal(at.host, "10.0.0.1");
	assert_int_equal(at.port, 9300);
	assert_true(address_read_endpoint(" [::1]:9301", &at));
	assert_true(address_endpoint_is_loopback(&at));
	assert_int_equal(at.port, 9301);
	assert_true(address_read_endpoint("es1 ", &at));
	assert_string_equal(at.host, "es1");
	assert_int_equal(at.port, 0);
	assert_false(address_read_endpoint(":9300", &at));
	assert_false(address_read_endpoint(NULL, &at));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(own_addresses),
					   cmocka_unit_test(any_address_can_be_bound_to),
					   cmocka_unit_test(parts_of_urls),
					   cmocka_unit_test(only_plain_spellings_are_loopback),
					   cmocka_unit_test(endpoints_of_nodes)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
