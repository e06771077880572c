/* Any bytes as dom0's counters, as its layout, and as the shell's `sched`. A
 * form feed parts the first reading from the second. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/meter/loadmeter.h"
#include "backends/observe/xlsched.h"

enum { DOMS = 8, CPUS = 4 };

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
check_sample(const struct obs_load *l)
{
	for (size_t i = 0; i < l->ndisks; i++) {
		size_t k = 0;

		while (k < l->npools &&
		    strcmp(l->pools[k].name, l->disks[i].pool) != 0)
			k++;
		if (k == l->npools || l->disks[i].io.reqs < 0)
			abort();
	}
}

static void
try_meter(const char *text, size_t first, size_t n)
{
	struct loadmeter *m = loadmeter_new();
	struct obs_dom doms[DOMS];
	struct obs o;

	obs_init(&o);
	for (uint32_t i = 0; i < DOMS; i++) {
		obs_dom_init(&doms[i]);
		doms[i].domid = i;
	}
	o.doms = doms;
	o.ndoms = DOMS;
	loadmeter_take_counters(m, &o, text, first);
	o.t_ns = OBS_LOAD_MS * INT64_C(1000000);
	loadmeter_take_counters(m, &o, text + first, n - first);
	loadmeter_take_layout(m, text, n);
	check_sample(obsload_dup(&o.mem, loadmeter_sample(m, &o, &o.mem)));
	loadmeter_free(m);
	obs_free(&o);
}

static void
try_sched(const char *text, size_t first, size_t n)
{
	struct xlsched before = { 0 }, now = { 0 };

	xlsched_parse(&before, text, first, CPUS);
	xlsched_parse(&now, text + first, n - first, CPUS);
	for (size_t i = 0; i < now.n; i++)
		if (xlsched_find(&now, now.doms[i].domid) != &now.doms[i] ||
		    xlsched_busiest_pm(&now, &before, now.doms[i].domid) > 1000)
			abort();
	arena_free(&before.mem);
	arena_free(&now.mem);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	const char *text = n > 0 ? (const char *)data : "";
	const char *feed = memchr(text, '\f', n);
	size_t first = feed != NULL ? (size_t)(feed - text) : n / 2;

	try_meter(text, first, n);
	try_sched(text, first, n);
	return 0;
}
