/* Finds the snapshot that keeps a shared disk on one host. */
#include "core/protect/snapshottie.h"

#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/diskid.h"
#include "core/xen/hostsetup.h"

/* A snapshot of one of its disks on its host, or NULL. */
static const char *
any_snapshot(const struct model *m, const struct vm *vm)
{
	const struct def *d = def_of_vm(m, vm, vm->host);
	const struct obs_disk *disks = d != NULL ? d->disks : vm->detail.disks;
	size_t n = d != NULL ? d->ndisks : vm->detail.ndisks;
	const char *volume = NULL;
	struct diskid id;

	for (size_t i = 0; volume == NULL && i < n; i++) {
		if (disks[i].target == NULL)
			continue;
		diskid_of(&id, m, vm->host, &disks[i]);
		volume = hostsetup_get(model_setup(m, vm->host), "snapshot",
		    id.name);
	}
	return volume;
}

const char *
snapshottie_volume(const struct model *m, const struct vm *vm)
{
	const char *volume;
	struct err why;

	/* The alarms ask for every VM at each look; most hosts have none. */
	if (vm->ncopies == 0 ||
	    hostsetup_next(model_setup(m, vm->host), "snapshot", NULL, NULL) ==
		NULL)
		return NULL;
	volume = any_snapshot(m, vm);
	for (uint32_t i = 0; volume != NULL && i < model_nhosts(m); i++)
		if (i != vm->host && model_host(m, i)->cluster == vm->cluster &&
		    devreach_of(m, vm, i, &why) == DEVREACH_UNKNOWN &&
		    why.reason == BECAUSE_HAS_SNAPSHOT)
			return volume;
	return NULL;
}

int64_t
snapshottie_age_ms(const struct model *m, const struct vm *vm,
    const char *volume)
{
	const struct notice *n =
	    notice_find(m, NOTICE_SNAPSHOT, vm->cluster, volume);

	return n != NULL ? notice_since_ms(m, notice_at_ms(n)) : INT64_MAX;
}
