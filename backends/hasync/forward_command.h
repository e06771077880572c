#ifndef BACKENDS_HASYNC_FORWARD_COMMAND_H
#define BACKENDS_HASYNC_FORWARD_COMMAND_H

#include "core/base/err.h"
#include "core/base/globs.h"
#include "core/config/conf.h"

/* With ha = "hosts", commands run on guard's host, so all share one journal. */

enum forward_command_pace {
	FORWARD_COMMAND_PATIENT, /* a host may be silent for a minute */
	FORWARD_COMMAND_BRISK,   /* for 8 seconds; only the first answer may be
				    late */
	FORWARD_COMMAND_URGENT,  /* for 8 seconds */
};

/* The host that runs guard, or else has the newest journal. CONF_NO_HOST and
 * why if none answers. */
uint32_t forward_command_find(const struct conf *conf,
    enum forward_command_pace pace, bool *has_guard, struct err *err);

/* What a host says of itself. The texts are empty unless it has HA. */
struct forward_command_node {
	bool answers;
	char cluster[GLOBS_WORD], name[GLOBS_WORD];
	size_t nhosts; /* of that cluster */
};

/* One for each host; to be freed. */
struct forward_command_node *forward_command_identify(const struct conf *conf);

/* Runs the words there, on this process's streams. Returns the exit code, or -1
 * and why. reads: it needs its input even without a terminal. */
int forward_command_run(const struct conf *conf, uint32_t host,
    const char *const *words, bool reads, enum forward_command_pace pace,
    struct err *err);

#endif
