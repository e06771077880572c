#ifndef XENDECK_SPANWRITE_H
#define XENDECK_SPANWRITE_H

#include "backends/monitor/spandb.h"
#include "backends/monitor/spanpipe.h"

/* Opens it for writing, unless it is open and well. Zero it first. */
void spanwrite_open(struct spandb *d, const char *place);

enum spanwrite_origin {
	SPANWRITE_OWN,
	SPANWRITE_PEER, /* they are only history, and replace no current state
			 */
};

/* Stores lines of span_format in one transaction. 0 or -1. */
int spanwrite_lines(struct spandb *d, const char *text, size_t n,
    enum spanwrite_origin origin);

/* Jobs for a spanpipe, whose place is the SQLite file. */

/* Stores the spans that it receives, and applies the retention. */
void spanwrite_store(const struct spanpipe_job *job, int fd);
/* Copies from that file to PostgreSQL. */
void spanwrite_forward(const struct spanpipe_job *job, int fd);

#endif
