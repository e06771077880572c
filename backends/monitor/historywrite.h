#ifndef XENDECK_HISTORYWRITE_H
#define XENDECK_HISTORYWRITE_H

#include "backends/monitor/historydb.h"
#include "backends/monitor/historypipe.h"

/* Opens it for writing, unless it is open and well. Zero it first. */
void historywrite_open(struct historydb *d, const char *place);

enum historywrite_origin {
	HISTORYWRITE_OWN,
	HISTORYWRITE_PEER, /* they are only history, and replace no current
			    * state
			    */
};

/* Stores lines of span_format in one transaction. 0 or -1. */
int historywrite_lines(struct historydb *d, const char *text, size_t n,
    enum historywrite_origin origin);

/* Jobs for a historypipe, whose place is the SQLite file. */

/* Stores the spans that it receives, and applies the retention. */
void historywrite_store(const struct historypipe_job *job, int fd);
/* Copies from that file to PostgreSQL. */
void historywrite_forward(const struct historypipe_job *job, int fd);

#endif
