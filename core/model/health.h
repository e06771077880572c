#ifndef CORE_HEALTH_H
#define CORE_HEALTH_H

#include "core/model/model.h"
#include "core/xen/hostsetup.h"

/* Storage, network and Pacemaker state, as rows of a host's set-up. */

#define HEALTH_OF_HOST      "health"
#define HEALTH_OF_PACEMAKER "crm-status"

struct health_row {
	const struct setup_fact *fact; /* its key is the subject: "drbd r0" */
	enum note_level level;
	const char *word; /* "ok", "warning" or "critical" */
	const char *text;
};

/* Steps through the rows of that kind; begin with a zeroed row. */
bool health_next(struct health_row *row, const struct model *m, uint32_t host,
    const char *kind);

/* Describes what has that level on the host; false if nothing has. Pacemaker's
 * rows count on one host of the cluster. */
bool health_trouble(char *out, size_t size, const struct model *m,
    uint32_t host, enum note_level level);

#endif
