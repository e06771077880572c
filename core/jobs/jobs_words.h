#ifndef CORE_JOBS_WORDS_H
#define CORE_JOBS_WORDS_H

#include "core/jobs/jobs.h"

/* Replaces what a step that is done has printed. */
void jobs_set_words(struct jobs *j, uint64_t id, size_t step, const char *text);

#endif
