#ifndef CORE_PREVIEW_TASK_H
#define CORE_PREVIEW_TASK_H

#include "core/base/buf.h"
#include "core/commands/request.h"

/* Appends the command that does the work of a task step, if one does. */
void preview_task_tool(struct buf *out, const struct request *r);

#endif
