/* Doctor's hints for a host that lacks what host add gives a new server:
 * microcode updates, memory in dom0, and a thin pool that activates in time. */
#include "core/doctor/doctor_hardware.h"

#include <string.h>

#include "core/base/units.h"
#include "core/model/inventory.h"

#define GIB_KB INT64_C(1048576)
/* A dom0 of 3 GiB shows a little less. */
#define DOM0_LOW_KB   (5 * GIB_KB / 2)
#define HOST_SMALL_KB (12 * GIB_KB)
#define POOL_LARGE_KB (512 * GIB_KB)

enum file { INTEL_UCODE, AMD_UCODE, INITRD_HOOKS, THIN_HOOK, FILES };

static const char *const paths[FILES] = {
	[INTEL_UCODE] = "/lib/firmware/intel-ucode/",
	[AMD_UCODE] = "/lib/firmware/amd-ucode/",
	[INITRD_HOOKS] = "/etc/initramfs-tools/hooks/",
	[THIN_HOOK] = "/etc/initramfs-tools/hooks/xendeck-thin",
};

void
doctor_hardware_ask(struct buf *lines)
{
	for (size_t i = 0; i < FILES; i++)
		probe_line(lines, PROBE_FILE, paths[i], NULL);
}

static bool
has(const struct doctor *d, const struct host *h, enum file file)
{
	const struct probe_answer *a =
	    probes_find(d->probes, h->id, PROBE_FILE, paths[file]);

	return a != NULL && a->said == PROBE_YES;
}

static void
check_microcode(struct doctor *d, const struct host *h)
{
	static const struct fault unloaded = { TOPIC_TOOLS, GRADE_HINT,
		"Run `xendeck host add %s`, which gives Xen the option "
		"ucode=scan. It applies from the host's next boot." };
	const char *line = h->facts.xen_commandline;

	if (line != NULL && strstr(line, "ucode=") == NULL &&
	    (has(d, h, INTEL_UCODE) || has(d, h, AMD_UCODE)))
		findings_check(&d->found, true, &unloaded, h->name,
		    "%s has microcode updates, but Xen does not load them.",
		    h->name);
}

/* borg runs there for backups, and under ha enable libguestfs does too. */
static void
check_dom0(struct doctor *d, const struct host *h)
{
	static const struct fault small = { TOPIC_BALLOON, GRADE_HINT,
		"Put the host into maintenance, then run `xendeck host add %s "
		"--dom0-memory 3G`, which reboots it." };
	const struct conf *conf = model_conf(d->m);
	char size[UNITS_TEXT];

	if ((conf->clusters[h->cluster].ha == HA_ON_HOSTS ||
		conf->nbackups > 0) &&
	    h->dom0.mem_kb > 0 && h->dom0.mem_kb < DOM0_LOW_KB &&
	    h->facts.mem_kb > HOST_SMALL_KB)
		findings_check(&d->found, true, &small, h->name,
		    "The dom0 of %s has %s of memory, which is little for "
		    "borg and libguestfs.",
		    h->name, units_memory(size, h->dom0.mem_kb));
}

static void
check_pools(struct doctor *d, const struct host *h)
{
	static const struct fault slow = { TOPIC_STORAGE, GRADE_HINT,
		"Run `xendeck host add %s`, which shortens that check." };
	const struct inventory *inv = inventory_of(d->m);

	if (!has(d, h, INITRD_HOOKS) || has(d, h, THIN_HOOK))
		return;
	for (size_t i = 0; i < inv->npools; i++) {
		const struct pool *p = &inv->pools[i];

		if (p->host == h->id && p->kind == poolkind_named("thin") &&
		    p->size_kb >= POOL_LARGE_KB)
			findings_check(&d->found, true, &slow, h->name,
			    "%s checks all metadata of the pool %s at boot. If "
			    "that takes too long, the pool stays inactive.",
			    h->name, p->name);
	}
}

void
doctor_hardware(struct doctor *d, const struct host *h)
{
	check_microcode(d, h);
	check_dom0(d, h);
	check_pools(d, h);
}
