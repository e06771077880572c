#ifndef CORE_READY_H
#define CORE_READY_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/base/uuid.h"

/* When a VM that was started counts as ready, so that those of the next
 * start_order may start. A rule says it in one word:
 *
 *	running             its domain runs
 *	delay:30            that many seconds later
 *	ping  ping:ADDRESS  it answers
 *	tcp:5432  tcp:ADDRESS:5432  tcp:[2001:db8::5]:5432
 *	                    somebody listens there
 *	xenstore:PATH=VALUE the guest has written that; below /local/domain/N
 *
 * Its host finds out (core/commands/command_ready.c); nothing is needed in the guest. */

enum ready_kind {
	READY_RUNNING,
	READY_DELAY,
	READY_PING,
	READY_TCP,
	READY_XENSTORE,
};

enum { READY_WORD_MAX = 255, READY_NAME_MAX = 255, READY_S_MAX = 3600,
	READY_VMS_MAX = 2000, READY_TEXT = 300 };

struct ready {
	enum ready_kind kind;
	int number; /* seconds of a DELAY, port of TCP; else 0 */
};

/* -1: ERR_CONF and what is wrong with the word. */
int ready_parse(struct ready *r, const char *word, struct err *err);

/* Whether there is something to be waited for behind the start; word may be
 * NULL. */
bool ready_waits(const char *word);

/* "tcp:5432 within 2 min", "30 s"; of a word that is right. */
void ready_text(char *out, size_t size, const char *word, int limit_s);

/* --- What a host is asked: a line for each VM ------------------------------------ */

struct ready_vm {
	const char *name;
	struct uuid uuid;  /* nil: known by its name alone */
	const char *word;
	int limit_s;       /* then it is not ready */
};

/* -1: out is full. */
int ready_put(struct buf *out, const struct ready_vm *vm);

/* Lines of anybody, one after the other: *text moves behind the one that was
 * read. name and word are kept in at, as long as that. 1; 0: there is none
 * left; -1: it is none that ready_put writes. */
struct ready_line {
	struct ready_vm vm;
	char name[READY_NAME_MAX + 1], word[READY_WORD_MAX + 1];
};
int ready_get(struct ready_line *at, const char **text, struct err *err);

/* The time that all of them may take, s; -1 and what is wrong with them. */
int ready_longest(const char *text, struct err *err);

#endif
