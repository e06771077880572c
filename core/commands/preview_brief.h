#ifndef CORE_PREVIEW_BRIEF_H
#define CORE_PREVIEW_BRIEF_H

#include "core/commands/plan.h"
#include "core/commands/stepcodec.h"

/* A plan for people: what it does to VMs and hosts, without how. */

/* The VM that the request is about, or "". Returns out. */
const char *preview_brief_vm(char out[TASK_VALUE], const struct request *r);
/* Whether the request only prepares others, or tidies up after them. One that
 * destroys or replaces something never does. */
bool preview_brief_omits(const struct request *r);
/* As preview_plan, but without the tools' commands, and a task's title stands
 * for the steps that it omits. */
void
preview_brief(struct buf *out, const struct plan *p, const struct conf *conf);

#endif
