#ifndef CORE_PLANFILE_H
#define CORE_PLANFILE_H

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/planner/goal.h"
#include "core/planner/reorg.h"

/* A plan of moves as a file that people can read, send to a colleague and edit:
 *
 *	plan 1
 *	cluster prod
 *	goal evacuate cs1
 *	1 migrate web1 from cs1 to cs2	# cs1 is to be empty; 12 GiB stay free there
 *	2 move old1 from cs1 to cs2 after 1
 *	3 stop test from cs3
 *	4 start db1 on cs3 ready tcp:5432 within 120 after 2 3
 *	5 start app1 on cs3
 *	end
 *
 * What stands there of when a VM is ready (core/config/ready.h, seconds, and "else stop")
 * counts in place of the rules.
 *
 * Names with blanks, quotes or # stand in double quotes, in which a backslash takes
 * the next character as it is. All is by name: whether it can still be done is asked
 * when it is read again. */

struct planfile {
	char *cluster;
	struct goal goal;
	struct planfile_move *v;
	size_t n, cap;
};

/* By enum move_kind: "start", "stop", "migrate", "move". */
extern const char *const planfile_verbs[];

enum { PLANFILE_MAX = 16 * 1024 * 1024 }; /* bytes */

int planfile_write(struct buf *out, const char *cluster, const struct goal *g,
    const struct reorg *r, const struct fleet *f);

/* -1: ERR_FAILED and the line that is not understood, or that the end is missing.
 * *p is to be freed in any case. */
int planfile_read(struct planfile *p, const char *text, size_t n,
    struct err *err);
void planfile_free(struct planfile *p);

/* The VMs that it starts: their number, and their names into v, which has room for
 * p->n and borrows them. */
size_t planfile_starts(const struct planfile *p, const char **v);
/* Takes the steps of that VM out of it. */
void planfile_without(struct planfile *p, const char *vm);
/* For who has not heard of a dead host since it died: those that the plan starts, and
 * that run nowhere, ran there. */
void planfile_recall(const struct planfile *p, struct fleet *f, uint32_t dead);

/* The same plan in a fleet of now. -1: ERR_REFUSED and what has changed: a VM or host
 * that is gone, a VM that runs elsewhere, no room any more. */
int planfile_plan(struct reorg *r, const struct planfile *p,
    struct fleet *f, const struct reorg_want *want, struct err *err);

#endif
