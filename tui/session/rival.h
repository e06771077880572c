#ifndef TUI_RIVAL_H
#define TUI_RIVAL_H

#include "core/planner/goal.h"
#include "tui/session/session.h"

/* Waits while another process applies a plan for the same goal, and then for
 * the hosts' reports. True if such a job has succeeded since that time, by the
 * wall clock. */
bool rival_await(struct session *s, const struct goal *goal, int64_t since_ms);

#endif
