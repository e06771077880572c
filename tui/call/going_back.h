#ifndef TUI_CALL_GOING_BACK_H
#define TUI_CALL_GOING_BACK_H

#include "core/restore/timeline.h"
#include "tui/call/form_fields.h"

/* The question of each command that takes a VM back in time. */

struct going_back {
	const char *vm;
	const char *kind, *name; /* of the point: "backup" and its ID */
	int64_t ms;              /* its time, by the wall clock; -1: unknown */
	const char *vdev;        /* the only disk that goes back; or NULL */
	const char *loss; /* why the present disks are not kept; or NULL */
};

/* Adds how far it goes back, and how to undo that, to the warning. */
void going_back_warn(struct verb_result *out, const struct going_back *g,
    const struct model *m);
/* Names the backup and its age in the warning, unless going_back_warn has. */
void going_back_name_backup(struct verb_result *out, const char *id,
    const struct model *m);

/* Warns if the point may hold a surge, and names the last backup before that.
 */
void going_back_name_surge(struct verb_result *out, const struct timeline *t,
    const struct timeline_point *p, const struct model *m);
/* Names the newer point that a choice has passed over, if there is one. */
void going_back_name_skipped(struct verb_result *out, const struct timeline *t,
    const struct timeline_choice *c, const struct model *m);

/* Plans the recovery of a deleted VM from a point whose disks are set aside. */
int going_back_to_deleted(struct verb_result *out, const struct timeline *t,
    const struct timeline_point *p, const struct model *m, struct err *err);
/* Plans the return to that point, with its question. A running VM is shut
 * down, and started again. */
int going_back_to_aside(struct verb_result *out, const struct vm *vm,
    const struct aside_point *point, const struct model *m, struct err *err);

#endif
