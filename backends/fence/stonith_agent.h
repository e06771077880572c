#ifndef BACKENDS_FENCE_STONITH_AGENT_H
#define BACKENDS_FENCE_STONITH_AGENT_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* Runs a host's fence devices from this one, as Pacemaker's agent does. */

/* The agent's parameters: see core/hosts/hacib.c. */
struct stonith_agent_call {
	const char *host;
	const char *token;   /* the least wait before a cut */
	const char *first;   /* the host with the head start, or "" */
	const char *gateway; /* or "" */
};

/* Waits as core/ha/fencewait.h says, cuts its power and verifies that. During a
 * hold, or with read_only, it only verifies. Each decision goes to syslog. */
int stonith_agent_off(const struct conf *conf, const char *journal,
    const struct stonith_agent_call *call, struct err *err);

#endif
