/* Doctor's checks of the filters of NICs. */
#include "core/doctor/doctor_nics.h"

#include "core/actions/nicfilter.h"
#include "core/doctor/nicleak.h"

enum { NAMED_MAX = 12 };

#define CURE       "Run `xendeck nic filter VM`, then `xendeck reboot VM --cold`."
#define TRUNK_CURE CURE " For a trunk, run `xendeck nic trunk VM NIC`."

static const struct {
	struct fault fault;
	const char *text;
} leaks[LEAKS] = {
	[LEAK_HOSTS] = { { TOPIC_BRIDGES, GRADE_PROBLEM,
			     CURE
			     " If that is intended, run `xendeck network "
			     "set NETWORK --reach-hosts yes`, which also opens "
			     "NFS and iSCSI servers to NAT guests." },
	    "can reach the hosts and their fence devices" },
	[LEAK_OWN_HOSTS] = { { TOPIC_BRIDGES, GRADE_PROBLEM,
				 CURE " If that is intended, add their subnet "
				      "with `xendeck network add` and "
				      "`--reach-hosts yes`." },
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

static void
add_name(struct culprits *c, const char *name)
{
	if (c->n++ < NAMED_MAX)
		buf_printf(&c->names, "%s%.40s", c->n > 1 ? ", " : "", name);
}

void
doctor_nics(struct doctor *d, uint32_t cluster)
{
	const bool vlans = nicleak_has_vlans(d->m, cluster);
	struct culprits all[LEAKS];

	for (enum leak k = 0; k < LEAKS; k++)
		all[k] = (struct culprits){ BUF_INIT(BUF_UNLIMITED), 0 };
	FOR_EACH_VM (vm, d->m)
		for (enum leak k = 0; vm->cluster == cluster && k < LEAKS; k++)
			if (nicleak_has(vm, k, vlans, d->m) ||
			    nicleak_awaits_start(vm, k, vlans, d->m))
				add_name(&all[k], vm->name);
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
