#ifndef TUI_MEMORY_H
#define TUI_MEMORY_H

#include <stdbool.h>
#include <stdint.h>

#include "tui/session/session.h"

/* What a session keeps of hosts in the journal: their definitions and what
 * they run. A dead host can be asked for neither; what it said last is asked of the
 * journal when this session has never heard it. */

struct journal;
struct request;

struct memory {
	struct session *s;
	struct journal *journal;
	bool hosts;       /* the journal is a file; else nothing is kept */
	uint64_t looked;  /* generation of the model in which dead ones were looked for */
	bool *asked;      /* by host: for what it said last */
	bool *is_final;   /* by host: its stored report is marked so */
	bool *is_listed;  /* by host: the journal has all its files' paths */
};

void memory_begin(struct memory *m, struct session *s, struct journal *journal,
    bool hosts);
void memory_end(struct memory *m);

/* Of each event before the model has it, and once per turn. */
void memory_take(struct memory *m, const struct event *e);
/* Of a step that is done, if it wrote a definition: the host may die before it reports it. */
void memory_written(struct memory *m, const struct request *r);
/* Before a host loses its power: its stored report may be minutes old. */
void memory_keep_report(struct memory *m, uint32_t host);
void memory_turn(struct memory *m);

/* Notes the hosts that have answered this session: ends the journal's proofs that they are
 * off, and stores their reports. It writes only if that changes something, and may then
 * wait for a disk. */
void memory_note_returns(struct session *s);

#endif
