/* Which address is shown, and where it is from. */
#include "core/model/vmaddress.h"

#include <string.h>

#include "backends/agent/setupfacts.h"
#include "core/base/mem.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define MAC "00:16:3e:00:00:07"

/* The neighbour table is that of the other host. `ip` NULL: there is none. */
static void
expect(const char *reported, const char *defined, bool runs, const char *ip,
    enum vmaddress_origin origin)
{
	struct obs_nic nic = { .mac = MAC, .ip = reported };
	struct obs_nic vif = { .mac = MAC, .ip = defined };
	const struct uuid none = { { 0 } };
	struct vmaddress got;
	struct buf facts;
	struct world w;

	world_init(&w, 1, 2);
	if (runs) {
		struct obs_dom *d = world_dom(&w, 0, 5, 1, "web");

		d->nics = &nic;
		d->nnics = 1;
	}
	defset_add(&w.defs[0],
	    &(struct def){ .name = "web", .nics = &vif, .nnics = 1 }, NULL);
	buf_init(&facts, HOSTSETUP_MAX);
	setupfacts_put(&facts, &(struct sharegate){ 0 },
	    "tests/fixtures/neighbours", "");
	assert_null(strstr(facts.p, "192.0.2.1\n"));
	w.defs[1].v[w.defs[1].n++] =
	    (struct def_file){ x_strdup(HOSTSETUP_PATH), facts.p, facts.len,
		    -1 };
	world_send(&w, 0);
	world_send(&w, 1);
	world_pass(&w, 10);
	got = vmaddress_of(w.model, model_find_vm(w.model, 0, &none, "web"));
	assert_int_equal(got.origin, origin);
	assert_int_equal(got.len, ip != NULL ? strlen(ip) : 0);
	if (ip != NULL)
		assert_memory_equal(got.text, ip, strlen(ip));
	world_free(&w);
}

static void
origins(void **state)
{
	(void)state;
	expect("10.0.0.1", "10.0.0.2", true, "10.0.0.1", ADDRESS_GUEST);
	expect("10.0.0.2", "10.0.0.2/24", true, "10.0.0.2", ADDRESS_DEFINITION);
	expect("fe80::1", "10.0.0.2 10.0.0.3", true, "10.0.0.2",
	    ADDRESS_DEFINITION);
	expect(NULL, NULL, true, "192.0.2.7", ADDRESS_NEIGHBOUR);
	expect("10.0.0.1;id", NULL, true, "192.0.2.7", ADDRESS_NEIGHBOUR);
	expect(NULL, "10.0.0.2", false, "10.0.0.2", ADDRESS_DEFINITION);
	expect(NULL, NULL, false, NULL, ADDRESS_NONE);
}

int
main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(origins) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
