#ifndef CORE_HEALTH_H
#define CORE_HEALTH_H

#include "core/base/err.h"
#include "core/model/model.h"
#include "core/protect/healthitem.h"
#include "core/xen/hostsetup.h"

/* Storage, network and Pacemaker state, as rows of a host's set-up. */

#define HEALTH_OF_HOST      "health"
#define HEALTH_OF_SHARES    "share-health"
#define HEALTH_OF_PACEMAKER "crm-status"

struct health_row {
	const struct setup_fact *fact; /* its key is the subject: "drbd r0" */
	enum note_level level;
	const char *word; /* "ok", "unknown", "warning" or "critical" */
	const char *text;
	struct health_item about; /* but not of Pacemaker's rows */
};

/* Steps through the rows of that kind; begin with a zeroed row. Of the shares,
 * it leaves out those that hold nothing of ours. */
bool health_next(struct health_row *row, const struct model *m, uint32_t host,
    const char *kind);

/* A row that warns. Its item tells it from the host's other faults. */
struct health_fault {
	enum note_level level;
	const char *item; /* "drbd r0", "Pacemaker node beta" */
	const char *text; /* with the item */
	struct health_item about;
};

typedef void health_found(void *arg, const struct health_fault *f);

/* Passes on one that no row of the host reports. */
void health_warn(const struct model *m, uint32_t host, const char *item,
    const char *text, health_found *found, void *arg);
/* Passes on each fault of the host. Pacemaker's rows count on one host of the
 * cluster. */
void health_faults(const struct model *m, uint32_t host, health_found *found,
    void *arg);

/* Whether a RAID controller hides its disks from SMART, and the host has no
 * check with "raid" in its name. */
bool health_hides_disks(const struct model *m, uint32_t host);

/* -1, with the way out, if a file system of the host has become read-only. */
int
health_check_writable(const struct model *m, uint32_t host, struct err *err);
/* -1 for that too, or if a disk is so full that it could not take VMs over. */
int health_check_space(const struct model *m, uint32_t host, struct err *err);

#endif
