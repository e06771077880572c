#ifndef CORE_ADVICE_H
#define CORE_ADVICE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/model/model.h"
#include "core/planner/reorg.h"
#include "core/base/window.h"

/* What a console suggests when a host has died, is back, is new or has too much to
 * do, as far as the configuration wants it to (on_host_down and the like). It does
 * nothing by itself. */

struct advice {
	enum reorg_goal goal;
	int reaction;    /* enum conf_on: the rule behind it */
	uint32_t host;   /* of the model */
	uint32_t vms;    /* that it is about; 0: the whole cluster */
	uint32_t early;  /* further ones, that must first be replicated */
	const char *why; /* "is down" */
	char later[WINDOW_TEXT]; /* none of them may be moved before that time; "":
	                          * some may now, and vms is those */
};

/* alarmed: for long enough it has not answered, or been over its limits. False:
 * nothing is to be done. */
bool advice_about(struct advice *a, const struct model *m, uint32_t host,
    bool alarmed);
/* Whether VMs belong on that host, and each must first be replicated to it. */
bool advice_awaits_replicas(const struct model *m, uint32_t host);

/* "beta is down with 3 VMs" */
void advice_text(char *out, size_t size, const struct advice *a,
    const struct model *m);

#endif
