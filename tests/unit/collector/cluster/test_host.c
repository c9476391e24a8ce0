#include "collector/cluster/host.h"
#include "tests/unit/unit.h"
#include <stdlib.h>

static void says(const char *cpuinfo, const char *expected)
{
	char *cpu = host_cpu(cpuinfo);

	assert_string_equal(cpu, expected);
	free(cpu);
}

/* What /proc/cpuinfo holds of its first processor. */
static void names_of_processors(void **state)
{
	(void)state;
	says("processor\t: 0\nvendor_id\t: GenuineIntel\nmodel\t\t: 85\n"
	     "model name\t: Intel(R) Xeon(R) Platinum 8175M CPU @ 2.50GHz\nstepping\t: 4\n",
	     "Intel(R) Xeon(R) Platinum 8175M CPU @ 2.50GHz");
	says("processor\t: 0\nBogoMIPS\t: 243.75\nFeatures\t: fp asimd evtstrm aes\n"
	     "CPU implementer\t: 0x41\nCPU architecture: 8\nCPU variant\t: 0x3\n"
	     "CPU part\t: 0xd0c\nCPU revision\t: 1\n\nprocessor\t: 1\n",
	     "implementer 0x41, part 0xd0c");
}

static void a_processor_without_a_name(void **state)
{
	(void)state;
	says("", "unknown");
	says("processor\t: 0\nhart\t\t: 1\n", "unknown");
	says("processor\t: 0\nmodel name\t:\n", "unknown");
	says("model name\t: cut off", "cut off");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names_of_processors),
		cmocka_unit_test(a_processor_without_a_name),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
