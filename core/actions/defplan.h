#ifndef CORE_DEFPLAN_H
#define CORE_DEFPLAN_H

#include "core/base/err.h"
#include "core/model/model.h"
#include "core/commands/plan.h"

/* Writing a definition: xl's word on it, then into the file, each on its host,
 * and only over what was seen there. */

/* Adds the two steps for one host, as the VM's own. was: what the text that was
 * edited came from there; NULL: there must be none yet, and path says where to.
 * Steps before them make links of the file's copies among the autostart entries.
 * -1: ERR_REFUSED, ERR_UNREACHABLE, ERR_USAGE. */
int defplan_write(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const char *path, const struct def *was, const char *text,
    struct err *err);

/* The same with the definition of one host for another of the cluster, over
 * the one that it has or none: the operator has seen the difference. */
int defplan_copy(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t from, uint32_t to, struct err *err);

/* The two steps that bring the host's definition up to date, if the journal has
 * changes that it lacks (core/model/defpending.h); else nothing. */
int defplan_catch_up(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err);

/* A change to the definition on all hosts that have one. */
struct defplan_change {
	uint32_t host;         /* where it is written first, */
	const struct def *was; /* over this */
	const char *text;
	const char *patch;     /* the same change for other files: xlpatch.h */
	/* From defplan_spread: the step after which no host can start the VM
	 * without the change; UINT32_MAX if there is nothing to write. */
	uint32_t recorded;
};

/* Hosts whose file differs keep their differences. `told` gets a line for each
 * host that cannot be written now. */
int defplan_spread(struct plan *p, struct buf *told, struct defplan_change *c,
    const struct model *m, const struct vm *vm, struct err *err);

/* The same for a text that the operator has made of `first`, which is c->was
 * with the changes that were pending for it. It sets c->patch itself. */
int defplan_edit(struct plan *p, struct buf *told, struct defplan_change *c,
    const char *first, const struct model *m, const struct vm *vm,
    struct err *err);

/* Makes the plan's first check strict, for a text that the operator has typed:
 * it also fails if xl would ignore a value, unless the old file has that fault. */
void defplan_mark_edited(struct plan *p);
/* Whether it is that check. Its words are xl's warnings. */
bool defplan_is_edited(const struct request *r);

/* The step that writes the first file, or p->n. */
size_t defplan_first_write(const struct plan *p);

/* Of REQ_DEF_WRITE, if the file is not what was read. */
enum { DEFPLAN_EXIT_STALE = 3 };

#endif
