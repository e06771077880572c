#ifndef BACKENDS_HEALTHPOLL_H
#define BACKENDS_HEALTHPOLL_H

#include <stdbool.h>

#include "backends/os/spawn.h"
#include "core/base/buf.h"
#include "core/base/mono.h"

/* Runs health.sh beside the agent's loop, which must never wait for storage. */
struct healthpoll {
	struct spawn child;
	struct buf coming;
	char *text; /* the last result; NULL before the first */
	char *questions;
	struct mono began, due;
};

void healthpoll_init(struct healthpoll *p);
void healthpoll_free(struct healthpoll *p);
/* Takes the lines of deffiles_questions for the next polls. at_once gives up
 * the running poll for a new one. */
void healthpoll_ask(struct healthpoll *p, char *questions, bool at_once);
/* Call it again at p->due. Returns whether a poll has renewed p->text. */
bool healthpoll_turn(struct healthpoll *p, struct mono now);

#endif
