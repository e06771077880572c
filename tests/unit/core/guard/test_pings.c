/* Which replies from a guest's address keep guard from fencing its host. */
#include <stdio.h>
#include <string.h>

#include "core/guard/guard_priv.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

static void
run(struct world *w, uint32_t host, const char *name, struct obs_nic *nic)
{
	struct obs_dom *d = world_dom(w, host, 1, host + 1, name);

	d->nics = nic;
	d->nnics = 1;
	world_send(w, host);
}

/* h0 is unreachable, and h1 gets a reply from the address of h0's guest. */
static bool
is_veto(const char *mac, const char *partner_ip)
{
	struct obs_nic own = { .mac = "00:16:3e:00:00:0a", .ip = "192.0.2.9" };
	struct obs_nic partner = { .mac = "00:16:3E:00:00:0B",
		.ip = partner_ip };
	struct probes probes;
	struct guard *g;
	struct world w;
	char line[100];
	bool veto;

	world_init(&w, 1, 2);
	run(&w, 0, "lb1", &own);
	run(&w, 1, "lb2", &partner);
	world_link(&w, 0, LINK_DOWN, "timed out");
	probes_init(&probes);
	snprintf(line, sizeof line, "xendeck-probe:ping:yes\t%s\t%s\n", own.ip,
	    mac);
	assert_int_equal(probes_add(&probes, 1, line, strlen(line), w.now), 1);
	g = guard_new(0,
	    &(struct guard_io){ .model = w.model, .probes = &probes });
	veto = guard_hear_witnesses(g, model_host(w.model, 0), MONO_ZERO).reply;
	guard_free(g);
	probes_free(&probes);
	world_free(&w);
	return veto;
}

static void
a_guest_that_replies_is_a_veto(void **state)
{
	(void)state;
	assert_true(is_veto("00:16:3e:00:00:0a", "192.0.2.2"));
	assert_true(is_veto("02:00:00:00:00:01", NULL));
	assert_true(is_veto("", NULL));
}

static void
a_floating_address_is_none(void **state)
{
	(void)state;
	assert_false(is_veto("00:16:3e:00:00:0b", "192.0.2.2"));
	assert_false(is_veto("", "192.0.2.9"));
	assert_false(is_veto("00:00:5e:00:01:33", NULL));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_guest_that_replies_is_a_veto),
		cmocka_unit_test(a_floating_address_is_none),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
