/* What a VM takes and what a host has left. What Xen says is free has claims,
 * dom0 and all domains taken off already. */
#include "core/model/room.h"

/* Besides its own memory: libxl_get_required_shadow_memory. */
int64_t
room_needed_kb(enum vm_type type, int64_t mem_kb, int32_t vcpus_max)
{
	int64_t vcpus = vcpus_max > 0 ? vcpus_max : 1;

	if (type == VM_TYPE_PV)
		return mem_kb + 1024;
	return mem_kb + 4 * (256 * vcpus + 2 * (mem_kb / 1024));
}

bool
room_left_kb(int64_t *kb, const struct model *m, const struct host *h)
{
	if (!h->seen || h->facts.free_kb < 0)
		return false;
	*kb = h->facts.free_kb - model_conf(m)->hosts[h->id].reserve_kb;
	return true;
}
