#ifndef CORE_STATUS_PRIV_H
#define CORE_STATUS_PRIV_H

#include "core/doctor/status.h"

/* What the topics of the status share. Lines go to the topic under way. */

enum { STATUS_TEXT = 2048 };

/* Things in the same state share a line, which names the first few, and has the
 * remedy of the first. It starts zeroed. */
struct status_group {
	const char **names;
	size_t n, cap;
	struct remedy remedy;
	const char *detail; /* about the first; or NULL */
};

#define STATUS_REMEDY(name) ((struct remedy){ .id = REMEDY_##name })

void
status_join(struct status_group *g, const char *name, struct remedy remedy);
/* Adds "STATE: NAMES" unless the group is empty, and frees its names. */
void status_add_group(struct status *s, enum grade grade, const char *kind,
    const char *state, struct status_group *g);
/* A line about one subject, which may be "". It holds until the next one is
 * added. */
struct status_line *status_add(struct status *s, enum grade grade,
    const char *kind, const char *subject, struct remedy remedy,
    const char *fmt, ...) __attribute__((format(printf, 6, 7)));
void status_add_ok(struct status *s, size_t count, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
void status_skip(struct status *s, const char *why);
/* Adds a line if a host has no current report. */
void status_add_doubts(struct status *s);
bool status_has_line(const struct status *s);

void status_judge_incidents(struct status *s);
void status_judge_hosts(struct status *s);
void status_judge_vms(struct status *s);
/* Parts of the VMs' topic. */
void status_judge_autostart(struct status *s);
void status_judge_nics(struct status *s);
void status_judge_ha(struct status *s);
void status_judge_protection(struct status *s);
/* Parts of that topic. */
void status_judge_hidden_rules(struct status *s);
void status_judge_unused_stores(struct status *s);
void status_judge_pools(struct status *s);
void status_judge_alarms(struct status *s);
void status_judge_notify(struct status *s);

#endif
