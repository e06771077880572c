/* What a VM takes and what a host has left. What Xen says is free has claims,
 * dom0 and all domains taken off already. */
#include "core/model/room.h"

#include <string.h>

/* As libxl_domain_need_memory, with hardware-assisted paging and without a stub
 * domain or IOMMU tables: 1 MiB per vCPU and a page per MiB of maxmem. */
int64_t
room_needed_kb(enum vm_type type, int64_t mem_kb, int64_t maxmem_kb,
    int32_t vcpus_max)
{
	enum { MIB = 1024, UNIT = 2 * MIB };
	int64_t vcpus = vcpus_max > 0 ? vcpus_max : 1, kb;

	/* Xen's limit for a running domain is 1 MiB above its memory. */
	if (maxmem_kb <= mem_kb + MIB || maxmem_kb > OBS_MEM_MAX_KB)
		maxmem_kb = mem_kb;
	kb = mem_kb + vcpus * MIB + 4 * (maxmem_kb / MIB) +
	    (type == VM_TYPE_PV ? MIB : 2 * MIB);
	return (kb + UNIT - 1) / UNIT * UNIT;
}

/* tools/xl/xl.c: xl.conf decides; by default it is on without dom0_mem. */
bool
room_autoballoons(const struct model *m, const struct host *h)
{
	const struct hostsetup *setup = model_setup(m, h->id);
	const char *set = hostsetup_get(setup, "xl.conf", "autoballoon");
	const char *line = h->facts.xen_commandline;

	if (set != NULL && strcmp(set, "auto") != 0)
		return strcmp(set, "on") == 0 || strcmp(set, "1") == 0;
	return line != NULL ? strstr(line, "dom0_mem=") == NULL :
	    setup->text != NULL;
}

int64_t
room_reclaimable_kb(const struct model *m, const struct host *h)
{
	int64_t kb = h->dom0.mem_kb - model_conf(m)->hosts[h->id].dom0_min_kb;

	return kb > 0 && room_autoballoons(m, h) ? kb : 0;
}

bool
room_left_kb(int64_t *kb, const struct model *m, const struct host *h)
{
	if (!h->seen || h->facts.free_kb < 0)
		return false;
	*kb = h->facts.free_kb + room_reclaimable_kb(m, h) -
	    model_conf(m)->hosts[h->id].reserve_kb;
	return true;
}
