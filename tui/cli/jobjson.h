#ifndef TUI_JOBJSON_H
#define TUI_JOBJSON_H

#include "core/config/conf.h"
#include "core/jobs/jobs.h"

/* Prints a job and its steps as one JSON object. */
void jobjson_print(const struct job *job, const struct conf *conf, bool dry);

#endif
