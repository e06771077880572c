#ifndef BACKENDS_HAFORWARD_H
#define BACKENDS_HAFORWARD_H

#include "core/base/err.h"
#include "core/base/globs.h"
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

/* What a host says of itself. The texts are empty unless it has HA. */
struct haforward_node {
	bool answers;
	char cluster[GLOBS_WORD], name[GLOBS_WORD];
	size_t nhosts; /* of that cluster */
};

/* One for each host; to be freed. */
struct haforward_node *haforward_identify(const struct conf *conf);

/* Runs the words there, on this process's streams. Returns the exit code, or -1
 * and why. reads: it needs its input even without a terminal. */
int
haforward_run(const struct conf *conf, uint32_t host, const char *const *words,
    bool reads, enum haforward_pace pace, struct err *err);

#endif
