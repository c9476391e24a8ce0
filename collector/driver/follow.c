#include "collector/driver/follow.h"
#include "lib/clock.h"
#include "lib/net/address.h"
#include <netdb.h>

#define LEAST_BOOT_US US_PER_S
enum { MAX_ADDRESS = 64 };

void follow_resolve(const struct plan *plan, const char *url, plan_texts *ret_addresses)
{
	const struct addrinfo want = {.ai_socktype = SOCK_STREAM};
	const char *given = plan ? plan_address(plan, url) : NULL;
	mem_auto char *host = given ? mem_strdup(given) : address_host(url);
	struct addrinfo *found = NULL;

	if (getaddrinfo(host, NULL, &want, &found))
		return;
	for (const struct addrinfo *one = found; one; one = one->ai_next) {
		char text[MAX_ADDRESS];

		if (getnameinfo(one->ai_addr, one->ai_addrlen, text, sizeof text, NULL, 0,
				NI_NUMERICHOST) == 0)
			vec_push(ret_addresses, mem_strdup(text));
	}
	freeaddrinfo(found);
}

int follow_find_address(const struct plan *plan, const char *url, const plan_texts *addresses)
{
	plan_texts of_url = {0};
	int found = -1;

	if (addresses->n)
		follow_resolve(plan, url, &of_url);
	for (int i = 0; i < (int)addresses->n && found < 0; i++)
		vec_for (address, &of_url)
			if (str_same(*address, addresses->v[i]))
				found = i;
	vec_free(&of_url);
	return found;
}

void follow_report(struct driver *driver, int node, int followed, const plan_texts *addresses,
		   int64_t since_us)
{
	struct driver_event event = {.kind = DRIVER_MOVED,
				     .node = node,
				     .is_late = clock_us() - since_us > LEAST_BOOT_US};

	if (followed < 0 || !driver->on_event)
		return;
	event.address = addresses->v[followed < (int)addresses->n ? followed : 0];
	driver->on_event(driver->arg, &event);
}
