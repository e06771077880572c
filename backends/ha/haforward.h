#ifndef BACKENDS_HAFORWARD_H
#define BACKENDS_HAFORWARD_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* With ha = "hosts", commands run on guard's host, so all share one journal. */

enum haforward_pace {
	HAFORWARD_PATIENT, /* a host may be silent for a minute */
	HAFORWARD_BRISK,  /* for 8 seconds; only the first answer may be late */
	HAFORWARD_URGENT, /* for 8 seconds */
};

/* The host that runs guard, or else has the newest journal. CONF_NO_HOST and
 * why if none answers. */
uint32_t haforward_find(const struct conf *conf, enum haforward_pace pace,
    bool *has_guard, struct err *err);

/* Runs the words there, on this process's streams. Returns the exit code, or -1
 * and why. reads: it needs its input even without a terminal. */
int
haforward_run(const struct conf *conf, uint32_t host, const char *const *words,
    bool reads, enum haforward_pace pace, struct err *err);

#endif
