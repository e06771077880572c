#ifndef CORE_UNFINISHED_H
#define CORE_UNFINISHED_H

#include "core/base/err.h"
#include "core/commands/task.h"
#include "core/model/notice.h"

/* A task whose recovery did not succeed. The journal keeps the remaining steps
 * as a NOTICE_UNFINISHED named by the token: one line for people, then
 * KEY=VALUE lines. */

/* Begins that text, from any recovery step of the task. */
void unfinished_begin(struct buf *out, const struct request *r,
    const struct conf *conf);
void unfinished_put(struct buf *out, const struct request *r,
    const struct conf *conf);

/* Its KEY=VALUE lines. */
const char *unfinished_lines(const struct notice *n);
/* Whether the task was about that VM. */
bool unfinished_is_of(const struct notice *n, uint32_t cluster, const char *vm);
/* Whether one of the remaining steps runs on that host, or calls it. */
bool unfinished_needs_host(const struct notice *n, const char *host);
/* -1 while a task may have switched only some disks of that VM, by the journal
 * or by a debt, or another process's job has the VM stopped. */
int unfinished_check_vm(const struct model *m, uint32_t cluster, const char *vm,
    struct err *err);
/* The same for the VM of a start or a task. A task may replace mixed disks, or
 * delete them. */
int unfinished_check_request(const struct model *m, const struct request *r,
    struct err *err);
/* Whether the plan has a step that makes the disks of the request's VM whole.
 */
bool unfinished_is_mended_by(const struct plan *p, const struct request *r);

struct unfinished_move {
	uint32_t lost; /* its host that is unreachable */
	bool is_live, to_replica, has_source;
};

/* Whether the task is a move that holds the VM, has lost one of its hosts, and
 * can be settled without it. */
bool unfinished_find_move(struct unfinished_move *out, const struct notice *n,
    const struct model *m, const struct vm *vm);

/* -1 while a recovery may need that volume. */
int
unfinished_check_path(const struct model *m, const char *path, struct err *err);

/* Adds the remaining steps, with those request flags. */
int unfinished_plan(struct plan *p, const struct notice *n, unsigned flags,
    const struct model *m, struct err *err);
/* Adds those that only a debt has: of that VM, or of all for NULL. */
int unfinished_plan_debts(struct plan *p, uint32_t cluster, const char *vm,
    const struct model *m, struct err *err);

#endif
