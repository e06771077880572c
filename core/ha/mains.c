/* A BMC loses power with its host, and then proves nothing. An agent that is
 * not listed here is taken for a BMC's. */
#include "core/ha/mains.h"

#include <string.h>

#include "core/base/globs.h"

/* The PDUs in the package fence-agents, and SBD. */
static const char independent[] =
    "fence_apc* fence_cyberpower* fence_eaton* fence_emerson fence_eps* "
    "fence_ipdu fence_netio fence_powerman fence_raritan* fence_tripplite* "
    "fence_wti fence_sbd";

bool
mains_loss_needs_operator(const struct conf_host *h)
{
	for (size_t i = 0; i < h->nfences; i++) {
		const char *agent = h->fences[i].agent;
		const char *slash = strrchr(agent, '/');

		if (globs_match(independent, slash != NULL ? slash + 1 : agent))
			return false;
	}
	return h->nfences > 0;
}
