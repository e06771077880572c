#ifndef XENDECK_SPANWRITE_H
#define XENDECK_SPANWRITE_H

#include "backends/monitor/spanpipe.h"

/* Jobs for a spanpipe, whose place is the SQLite file. */

/* Stores the spans that it receives, and applies the retention. */
void spanwrite_store(const struct spanpipe_job *job, int fd);
/* Copies from that file to PostgreSQL. */
void spanwrite_forward(const struct spanpipe_job *job, int fd);

#endif
