#ifndef CORE_MOVE_WINDOW_H
#define CORE_MOVE_WINDOW_H

#include "core/base/err.h"
#include "core/model/model.h"
#include "core/commands/request.h"
#include "core/base/window.h"

/* When VMs may be moved though nothing needs it, by the rule move_window: their own,
 * else their cluster's. Whatever puts something right, and whatever somebody wants of a
 * VM by its name, does not ask. */

struct move_window {
	const struct model *m;
	const char *rule;       /* of the VM that was asked about last */
	int64_t open_ms;        /* from then on, wall clock */
	char text[WINDOW_TEXT];
};

void move_window_init(struct move_window *w, const struct model *m);
/* NULL: now; else from when on, "22:00", until the next call. VMs in a row that have the
 * same rule cost little. */
const char *move_window_shut(struct move_window *w, const struct vm *vm);

/* Of a request that nothing needs (REQUEST_NO_NEED): -1 when its VM's window is shut:
 * ERR_REFUSED. */
int move_window_check(const struct model *m, const struct request *r,
    struct err *err);

#endif
