/* The limits leave room for unikernels and for overcommitted test machines. */
#include "core/actions/sizing.h"

#include <inttypes.h>

#include "core/base/units.h"

enum {
	LEAST_KB = 16 << 10,
	LINUX_KB = 64 << 10,
	HVM_VCPUS = 128, /* HVM_MAX_VCPUS in xen/include/public/hvm */
};

/* What the largest hosts have; 0 if none has reported it. */
struct largest {
	int64_t kb;
	int32_t cpus;
};

static struct largest
largest_of(const struct model *m, uint32_t cluster)
{
	struct largest most = { 0, 0 };

	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster || !h->seen)
			continue;
		if (most.kb < h->facts.mem_kb)
			most.kb = h->facts.mem_kb;
		if (most.cpus < h->facts.cpus)
			most.cpus = h->facts.cpus;
	}
	return most;
}

int
sizing_memory(struct buf *told, const struct model *m, uint32_t cluster,
    int64_t kb, struct err *err)
{
	int64_t most = largest_of(m, cluster).kb;
	char size[UNITS_TEXT], other[UNITS_TEXT];

	units_memory_exact(size, kb);
	if (kb < LEAST_KB)
		return err_set(err, ERR_USAGE,
		    "%s of memory is too little for any guest; did you mean "
		    "%s?",
		    size, units_memory_exact(other, kb * 1024));
	if (most > 0 && kb > most)
		return err_set(err, ERR_USAGE,
		    "%s of memory is more than the largest host has (%s)", size,
		    units_memory_exact(other, most));
	if (kb < LINUX_KB && told != NULL)
		buf_printf(told, "Warning: Linux does not run in %s.\n", size);
	return 0;
}

int
sizing_vcpus(struct buf *told, const struct model *m, uint32_t cluster,
    int64_t vcpus, struct err *err)
{
	int32_t most = largest_of(m, cluster).cpus;

	if (most <= 0 || vcpus <= most)
		return 0;
	if (vcpus > HVM_VCPUS)
		return err_set(err, ERR_USAGE,
		    "%" PRId64 " vCPUs are too many: the largest host has "
		    "%" PRId32 " CPUs",
		    vcpus, most);
	if (told != NULL)
		buf_printf(told,
		    "Warning: %" PRId64 " vCPUs slow it down: the largest host "
		    "has %" PRId32 " CPUs.\n",
		    vcpus, most);
	return 0;
}
