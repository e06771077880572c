/* A BMC loses power with its host, and then proves nothing. An agent that is
 * not listed here is taken for a BMC's. */
#include "core/ha/mains.h"

#include <string.h>

#include "core/base/globs.h"
#include "core/validate/conf_fence.h"

/* The PDUs in the package fence-agents, and SBD. */
static const char independent[] =
    "fence_apc* fence_cyberpower* fence_eaton* fence_emerson fence_eps* "
    "fence_ipdu fence_netio fence_powerman fence_raritan* fence_tripplite* "
    "fence_wti fence_sbd";

static bool
is_independent(const struct conf_fence *f)
{
	const char *slash = strrchr(f->agent, '/');

	return globs_match(independent, slash != NULL ? slash + 1 : f->agent);
}

bool
mains_loss_needs_operator(const struct conf_host *h)
{
	for (size_t i = 0; i < h->nfences; i++)
		if (is_independent(&h->fences[i]))
			return false;
	return h->nfences > 0;
}

bool
mains_is_outlet(const struct conf_fence *f)
{
	char word[GLOBS_WORD];

	return is_independent(f) ||
	    conf_fence_option(word, f, "plug=* port=*") != NULL;
}

bool
mains_has_outlet(const struct conf_host *h)
{
	for (size_t i = 0; i < h->nfences; i++)
		if (mains_is_outlet(&h->fences[i]))
			return true;
	return false;
}
