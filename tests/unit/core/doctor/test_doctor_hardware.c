/* Doctor's hints for a host that was set up before host add knew better. */
#include <stdio.h>
#include <string.h>

#include "core/doctor/doctor_hardware.h"
#include "core/model/inventory.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define GIB_KB INT64_C(1048576)
#define UCODE  "/lib/firmware/amd-ucode/"
#define HOOKS  "/etc/initramfs-tools/hooks/"

static const struct host_case {
	const char *options, *files[2];
	int64_t dom0_gib, host_gib, pool_gib;
	const char *hint;
} cases[] = {
	{ "dom0_mem=4G", { UCODE }, 4, 32, 100, "Xen does not load them" },
	{ "ucode=scan", { UCODE }, 4, 32, 100, NULL },
	{ "dom0_mem=4G", { NULL }, 4, 32, 4000, NULL },
	{ "", { NULL }, 2, 16, 100, "has 2.0G of memory" },
	{ "", { NULL }, 2, 8, 100, NULL },
	{ "", { HOOKS }, 3, 16, 4000, "metadata of the pool vg0/pool" },
	{ "", { HOOKS }, 3, 16, 100, NULL },
	{ "", { HOOKS, HOOKS "xendeck-thin" }, 3, 16, 4000, NULL },
};

static void
set_up(struct world *w, struct probes *p, const struct host_case *c)
{
	char text[200];

	world_init(w, 1, 1);
	w->conf.clusters[0].ha = HA_ON_HOSTS;
	w->obs[0].host.xen_commandline = c->options;
	w->obs[0].host.mem_kb = c->host_gib * GIB_KB;
	w->obs[0].doms[0].mem_kb = c->dom0_gib * GIB_KB;
	world_link(w, 0, LINK_LIVE, NULL);
	world_send(w, 0);
	snprintf(text, sizeof text,
	    "h0\tpool\tthin\tvg0/pool\t%lld\t9\tid\nh0\tlisted\n\tlisted\n",
	    (long long)(c->pool_gib * GIB_KB));
	inventory_read(w->model, text, strlen(text));
	probes_init(p);
	for (size_t i = 0; i < 2 && c->files[i] != NULL; i++) {
		snprintf(text, sizeof text, "xendeck-probe:file:yes\t%s\t\n",
		    c->files[i]);
		assert_int_equal(probes_add(p, 0, text, strlen(text), w->now),
		    1);
	}
}

static void
each_lack_gets_one_hint(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct probes p;
		struct world w;
		struct doctor d = { .probes = &p };

		set_up(&w, &p, &cases[i]);
		d.m = w.model;
		doctor_hardware(&d, model_host(w.model, 0));
		assert_int_equal(d.found.n, cases[i].hint != NULL);
		assert_int_equal(d.found.count[GRADE_HINT], d.found.n);
		if (cases[i].hint != NULL)
			assert_non_null(strstr(d.found.v[0].text,
			    cases[i].hint));
		doctor_free(&d);
		probes_free(&p);
		world_free(&w);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_lack_gets_one_hint),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
