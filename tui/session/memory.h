#ifndef TUI_MEMORY_H
#define TUI_MEMORY_H

#include <stdbool.h>
#include <stdint.h>

#include "tui/session/session.h"

/* What a session that acts keeps of hosts in the journal: their definitions and what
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
};

void memory_begin(struct memory *m, struct session *s, struct journal *journal,
    bool hosts);
void memory_end(struct memory *m);

/* Of each event before the model has it, and once per turn. */
void memory_take(struct memory *m, const struct event *e);
/* Of a step that is done, if it wrote a definition: the host may die before it reports it. */
void memory_written(struct memory *m, const struct request *r);
/* Before a host loses its power: a short command has not stored its report. */
void memory_keep_report(struct memory *m, uint32_t host);
void memory_turn(struct memory *m);

/* Ends the journal's proofs that hosts are off which have answered this session. It opens
 * the journal only if there is such a proof, and may wait for a disk. */
void memory_note_returns(struct session *s);

#endif
