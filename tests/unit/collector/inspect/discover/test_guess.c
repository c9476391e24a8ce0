/* Services, containers or pods? One case for each rule, and for what takes precedence. */
#include "collector/inspect/discover/guess.h"
#include "tests/unit/unit.h"

static void expect(struct hosting_signs signs, struct guess_facts facts,
		   enum container_search search, enum hosting otherwise)
{
	struct guess guess;

	facts.signs = &signs;
	guess = guess_hosting(&facts);
	assert_int_equal(guess.search, search);
	assert_int_equal(guess.otherwise, otherwise);
}

#define SIGNS(...) ((struct hosting_signs){__VA_ARGS__})
#define FACTS(...) ((struct guess_facts){__VA_ARGS__})

static void the_users_driver_beats_the_signs(void **state)
{
	(void)state;
	expect(SIGNS(.pods = true), FACTS(.driver = "docker"), SEARCH_BY_NAME, HOSTING_CONTAINERS);
	expect(SIGNS(.services = true), FACTS(.driver = "kubernetes"), SEARCH_NOT, HOSTING_PODS);
	/* Commands can stop anything. */
	expect(SIGNS(.pods = true), FACTS(.driver = "command"), SEARCH_NOT, HOSTING_PODS);
	expect(SIGNS(.containers = true), FACTS(.driver = "misspelt"), SEARCH_BY_NAME,
	       HOSTING_CONTAINERS);
}

static void a_name_like_a_pod_needs_another_sign(void **state)
{
	const struct guess_facts opensearch = {.is_opensearch = true};

	(void)state;
	expect(SIGNS(.maybe_pods = true), FACTS(0), SEARCH_BY_NAME, HOSTING_SERVICES);
	expect(SIGNS(.maybe_pods = true, .containers = true), FACTS(0), SEARCH_BY_NAME,
	       HOSTING_PODS);
	expect(SIGNS(.maybe_pods = true), opensearch, SEARCH_BY_NAME, HOSTING_PODS);
	expect(SIGNS(.maybe_pods = true, .maybe_containers = true), opensearch, SEARCH_BY_PLACE,
	       HOSTING_PODS);
	expect(SIGNS(.maybe_pods = true, .services = true), opensearch, SEARCH_NOT,
	       HOSTING_SERVICES);
}

static void what_may_be_a_service_needs_more_than_a_containers_name(void **state)
{
	(void)state;
	expect(SIGNS(.maybe_containers = true), FACTS(0), SEARCH_BY_PLACE, HOSTING_SERVICES);
	expect(SIGNS(.services = true), FACTS(.is_planless_run = true), SEARCH_BY_PLACE,
	       HOSTING_SERVICES);
	expect(SIGNS(.services = true), FACTS(0), SEARCH_NOT, HOSTING_SERVICES);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_users_driver_beats_the_signs),
		cmocka_unit_test(a_name_like_a_pod_needs_another_sign),
		cmocka_unit_test(what_may_be_a_service_needs_more_than_a_containers_name)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
