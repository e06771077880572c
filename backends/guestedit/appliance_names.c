/* The names of disks in libguestfs's VM. Its kernel numbers them, and the VM's
 * own, in another order at each boot. libguestfs hides that in its arguments
 * and in most results, but mountable_device returns the kernel's name. So do
 * the names of Btrfs subvolumes before version 1.58. See its
 * daemon/device-name-translation.c. */
#include <string.h>

#include "backends/guestedit/appliance.h"
#include "core/base/str.h"

#define SUBVOLUME "btrfsvol:"

enum { TRANSLATES_SUBVOLUMES = 58 };

/* Our name for a device as the VM's kernel calls it. */
static const char *
from_kernel(struct appliance *a, struct taskrun *t, const char *name)
{
	const char **disk =
	    appliance_list(&t->mem, a->call->list_devices(a->g));

	for (; disk != NULL && *disk != NULL; disk++) {
		const char *own = appliance_text(&t->mem,
		    a->call->mountable_device(a->g, *disk));
		const char *rest = own != NULL ? str_after(name, own) : NULL;

		if (rest != NULL && strchr("/0123456789", *rest) != NULL)
			return taskrun_text(t, "%s%s", *disk, rest);
	}
	return name;
}

static bool
translates_subvolumes(struct appliance *a)
{
	struct appliance_version *v = a->call->version(a->g);
	bool translates;

	if (v == NULL)
		return false;
	translates = v->major > 1 || v->minor >= TRANSLATES_SUBVOLUMES;
	a->call->free_version(v);
	return translates;
}

const char *
appliance_mountable(struct appliance *a, struct taskrun *t, const char *result)
{
	const char *device = str_after(result, SUBVOLUME);

	if (device == NULL || translates_subvolumes(a))
		return result;
	return taskrun_text(t, SUBVOLUME "%s", from_kernel(a, t, device));
}

const char *
appliance_device(struct appliance *a, struct taskrun *t, const char *mountable)
{
	const char *device =
	    appliance_text(&t->mem, a->call->mountable_device(a->g, mountable));

	return device != NULL ? from_kernel(a, t, device) : NULL;
}
