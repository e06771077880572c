/* What each fence agent switches. A BMC loses power with its host, and then
 * proves nothing. An agent that is not listed here is taken for a BMC's. */
#include "core/ha/mains.h"

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/validate/conf_fence.h"

/* The PDUs and plugs in the package fence-agents, our own plugs, and SBD. */
static const char independent[] =
    "fence_apc* fence_cdu fence_cyberpower* fence_eaton* fence_emerson "
    "fence_eps* fence_ipdu fence_lindypdu fence_netio fence_powerman "
    "fence_raritan* fence_shelly* fence_tripplite* fence_wti "
    "fence_sbd " CONF_FENCE_PLUG;

/* Those of that package which close a port or a disk, or only observe. The
 * host's VMs run on, although such an agent reports off. */
static const char powerless[] =
    "fence_ack_manual fence_aws_vpc_net fence_brocade fence_cisco_mds "
    "fence_compute fence_crosslink fence_evacuate fence_heuristics_* "
    "fence_ifmib fence_kdump fence_mpath fence_sanbox2 fence_scsi";

static bool
is_independent(const struct conf_fence *f)
{
	return globs_match(independent, str_base_name(f->agent));
}

int
mains_check_agent(const char *agent, struct err *err)
{
	if (!globs_match(powerless, str_base_name(agent)))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%s cuts no power, so a fenced host would keep running its VMs; "
	    "use a BMC, a PDU or a smart plug",
	    str_base_name(agent));
}

const struct conf_fence *
mains_powerless_device(const struct conf_host *h)
{
	for (size_t i = 0; i < h->nfences; i++)
		if (mains_check_agent(h->fences[i].agent, NULL) != 0)
			return &h->fences[i];
	return NULL;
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
	    conf_fence_option(word, f, CONF_FENCE_OUTLET) != NULL;
}

bool
mains_has_outlet(const struct conf_host *h)
{
	for (size_t i = 0; i < h->nfences; i++)
		if (mains_is_outlet(&h->fences[i]))
			return true;
	return false;
}
