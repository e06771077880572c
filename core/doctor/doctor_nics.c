/* Doctor's checks of the filters of NICs. */
#include "core/doctor/doctor_nics.h"

#include "core/actions/nicfilter.h"
#include "core/base/globs.h"
#include "core/model/bridge.h"
#include "core/model/defdiff.h"
#include "core/xen/vifspec.h"
#include "core/xen/xlcfg.h"

/* What an unfiltered NIC can reach. */
enum leak { LEAK_HOSTS, LEAK_OWN_HOSTS, LEAK_VLANS, LEAK_ANY_VLANS, LEAKS };

enum { NAMED_MAX = 12 };

#define CURE       "Run `xendeck nic filter VM`, then `xendeck reboot VM --cold`."
#define TRUNK_CURE CURE " For a trunk, run `xendeck nic trunk VM NIC`."

static const struct {
	struct fault fault;
	const char *text;
} leaks[LEAKS] = {
	[LEAK_HOSTS] = { { TOPIC_BRIDGES, GRADE_PROBLEM,
			     CURE " If that is intended, run `xendeck network "
				  "set NETWORK --reach-hosts yes`." },
	    "can reach the hosts and their fence devices" },
	[LEAK_OWN_HOSTS] = { { TOPIC_BRIDGES, GRADE_HINT, CURE },
	    "can reach the hosts, unless your firewall stops them" },
	[LEAK_VLANS] = { { TOPIC_BRIDGES, GRADE_PROBLEM, TRUNK_CURE },
	    "can tag their frames, and so reach your VLANs" },
	[LEAK_ANY_VLANS] = { { TOPIC_BRIDGES, GRADE_HINT, TRUNK_CURE },
	    "can send VLAN tags to the switch" },
};

struct culprits {
	struct buf names;
	size_t n;
};

static bool
has_vlans(const struct model *m, uint32_t cluster)
{
	const struct conf *conf = model_conf(m);

	for (size_t i = 0; i < conf->nnetworks; i++)
		if (conf->networks[i].vlan > 0)
			return true;
	FOR_EACH_HOST (h, m) {
		const struct setup_fact *f = NULL;

		while (h->cluster == cluster &&
		    (f = hostsetup_next(model_setup(m, h->id), "link", NULL,
			 f)) != NULL)
			if (globs_match("*.[0-9]* vlan[0-9]*", f->key))
				return true;
	}
	return false;
}

/* LEAKS for none. A NIC in a VLAN can add only an inner tag. */
static enum leak
leak_of(const struct obs_nic *nic, bool vlans, const struct model *m,
    uint32_t host)
{
	const struct conf_network *n = bridge_forwarded(m, host, nic);

	if (n != NULL)
		return n->reach_hosts ? LEAKS : LEAK_HOSTS;
	if (bridge_type(m, host, nic) != NETWORK_BRIDGE)
		return LEAK_OWN_HOSTS;
	return vlans && !vifspec_is_tagged(nic) ? LEAK_VLANS : LEAK_ANY_VLANS;
}

/* A bit for each kind. */
static unsigned
leaks_of(const struct vm *vm, bool vlans, const struct model *m)
{
	const struct def *def =
	    vm->defined ? def_of_vm(m, vm, vm->def_host) : NULL;
	const struct xlcfg_setting *vifs;
	struct arena a = { NULL };
	unsigned found = 0;
	struct xlcfg cfg;

	if (def == NULL || def->nnics == 0)
		return 0;
	xlcfg_read(&cfg, &a, def->text, def->len);
	vifs = xlcfg_find(&cfg, "vif");
	for (size_t i = 0; vifs != NULL && i < vifs->n && i < def->nnics; i++)
		if (nicfilter_state(vifs->v[i], m, vm->def_host) ==
		    NICFILTER_MISSING)
			found |= 1u
			    << leak_of(&def->nics[i], vlans, m, vm->def_host);
	arena_free(&a);
	return found;
}

static void
add_name(struct culprits *c, const char *name)
{
	if (c->n++ < NAMED_MAX)
		buf_printf(&c->names, "%s%.40s", c->n > 1 ? ", " : "", name);
}

void
doctor_nics(struct doctor *d, uint32_t cluster)
{
	const bool vlans = has_vlans(d->m, cluster);
	struct culprits all[LEAKS];

	for (enum leak k = 0; k < LEAKS; k++)
		all[k] = (struct culprits){ BUF_INIT(BUF_UNLIMITED), 0 };
	FOR_EACH_VM (vm, d->m) {
		const unsigned found =
		    vm->cluster == cluster ? leaks_of(vm, vlans, d->m) : 0;

		for (enum leak k = 0; k < LEAKS; k++)
			if ((found >> k & 1) != 0)
				add_name(&all[k], vm->name);
	}
	for (enum leak k = 0; k < LEAKS; k++) {
		if (all[k].n > NAMED_MAX)
			buf_printf(&all[k].names, " and %zu more",
			    all[k].n - NAMED_MAX);
		if (all[k].n > 0)
			findings_check(&d->found, true, &leaks[k].fault,
			    model_conf(d->m)->clusters[cluster].name,
			    "These VMs %s: %s.", leaks[k].text, all[k].names.p);
		buf_free(&all[k].names);
	}
}

void
doctor_nics_ask(struct buf *lines, const struct model *m, uint32_t host)
{
	char stamp[NICFILTER_STAMP];

	if (nicfilter_is_forwarding(m, host))
		probe_line(lines, PROBE_FILE,
		    nicfilter_stamp(stamp, model_conf(m)), NULL);
}

void
doctor_nics_host(struct doctor *d, const struct host *h)
{
	static const struct fault outdated = { TOPIC_BRIDGES, GRADE_PROBLEM,
		"Run `xendeck nic filter VM` for one of them. That needs no "
		"restart." };
	char stamp[NICFILTER_STAMP];
	const struct probe_answer *a = probes_find(d->probes, h->id, PROBE_FILE,
	    nicfilter_stamp(stamp, model_conf(d->m)));

	if (a != NULL && a->said == PROBE_NO)
		findings_check(&d->found, true, &outdated, h->name,
		    "%s does not keep its routed and NAT guests from all "
		    "present hosts and fence devices.",
		    h->name);
}
