#ifndef CORE_FLEET_MODEL_H
#define CORE_FLEET_MODEL_H

#include "core/planner/fleet.h"
#include "core/model/model.h"
#include "core/commands/plan.h"

/* What the model shows of a cluster, and what the configuration wants of it, as
 * planners read it. Fills *f, which is sealed then and to be freed; ids in it are
 * the model's. The same truth makes the same fleet, in whatever order it was
 * heard.
 *
 * A host is open while its figures are current, else closed, with what it ran
 * last: silence is no proof of death, so only a goal declares hosts dead. One that
 * is kept empty takes nothing; for a VM that left it for that, it is the home until
 * the VM is back. A VM is
 * wanted while it runs, and after, when its host went down under it or its rule
 * has autostart. What is in conflict, on its way, paused or on a silent host is
 * not moved. */
void fleet_of_model(struct fleet *f, const struct model *m, uint32_t cluster);
/* The same, with only the hosts that a failover may use. */
void fleet_for_failover(struct fleet *f, const struct model *m, uint32_t cluster);

/* A VM that the model does not have yet. Its entry in the configuration and its
 * groups apply, by its name. */
struct fleet_plannedvm {
	const char *name;
	enum vm_type type;
	int64_t kb; /* with Xen's overhead */
	int32_t vcpus;
	int priority;  /* of its definition; 0: none */
	uint32_t host; /* of the model, where it will run; or MODEL_NONE */
};

/* As fleet_of_model, with those VMs too. Their id is MODEL_NONE. Who wants to
 * move the others calls fleet_devices_require. */
void fleet_with_plannedvms(struct fleet *f, const struct model *m,
    uint32_t cluster, const struct fleet_plannedvm *v, size_t n);

/* The same without new VMs, but with the placement rules of a configuration that
 * has the model's hosts and is not saved yet. */
void fleet_with_rules(struct fleet *f, const struct model *m, uint32_t cluster,
    const struct conf *rules);

/* As it will be when that mark is set, or taken away. */
void fleet_mark(struct fleet *f, const struct plan_mark *mark,
    const struct model *m);

#endif
