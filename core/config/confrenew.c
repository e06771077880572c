/* Takes over a changed configuration without new connections. */
#include "core/config/confrenew.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/config/conf_print.h"
#include "core/config/conf_schema.h"

static void
swap_bytes(void *a, void *b, size_t n)
{
	unsigned char *p = a, *q = b;

	for (size_t i = 0; i < n; i++) {
		unsigned char kept = p[i];

		p[i] = q[i];
		q[i] = kept;
	}
}

#define SWAP(field) swap_bytes(&a->field, &b->field, sizeof a->field)

/* Links and guard's locks are made from these. */
static void
swap_identity(struct conf_cluster *a, struct conf_cluster *b)
{
	SWAP(name);
	SWAP(ha);
	SWAP(role);
	SWAP(definitions);
	SWAP(read_only);
}

static bool
keeps_checks(const struct conf *a, const struct conf *b)
{
	for (size_t i = 0; i < a->nchecks; i++)
		if (i >= b->nchecks ||
		    !conf_section_equal(CONF_CHECK, &a->checks[i],
			&b->checks[i]))
			return false;
	return true;
}

/* The demo cannot begin a new session, and has no action under way. But the
 * model never forgets a service, so checks can only be added. */
static void
swap_monitoring(struct conf *a, struct conf *b)
{
	if (keeps_checks(a, b)) {
		SWAP(checks);
		SWAP(nchecks);
	}
	SWAP(reactions);
	SWAP(nreactions);
	SWAP(heartbeat);
	SWAP(heartbeat_ms);
}

static void
swap_rules(struct conf *a, struct conf *b, bool with_fences)
{
	for (size_t i = 0; i < a->nclusters; i++) {
		SWAP(clusters[i]);
		swap_identity(&a->clusters[i], &b->clusters[i]);
	}
	for (size_t i = 0; with_fences && i < a->nhosts; i++) {
		SWAP(hosts[i].fences);
		SWAP(hosts[i].nfences);
	}
	for (const struct conf_setting *s =
		 conf_sections[CONF_STORAGE].settings;
	     s->name != NULL; s++)
		swap_bytes((char *)a + s->offset, (char *)b + s->offset,
		    s->size);
	if (a->sim.demo)
		swap_monitoring(a, b);
	SWAP(weekly_report);
	SWAP(vms);
	SWAP(nvms);
	SWAP(vms_index);
	SWAP(groups);
	SWAP(ngroups);
	SWAP(groups_index);
	SWAP(backups);
	SWAP(nbackups);
	SWAP(backups_index);
	SWAP(stores);
	SWAP(nstores);
	SWAP(networks);
	SWAP(nnetworks);
	SWAP(replicas);
	SWAP(nreplicas);
	SWAP(replicas_index);
	SWAP(stamp);
}

/* It shares all texts and rules with the original. */
static struct conf
shallow_copy(const struct conf *c)
{
	struct conf copy = *c;

	copy.clusters =
	    x_copyarray(c->clusters, c->nclusters, sizeof *c->clusters);
	copy.hosts = x_copyarray(c->hosts, c->nhosts, sizeof *c->hosts);
	return copy;
}

static bool
have_same_members(const struct conf *a, const struct conf *b)
{
	if (a->nclusters != b->nclusters || a->nhosts != b->nhosts)
		return false;
	for (size_t i = 0; i < a->nclusters; i++)
		if (strcmp(a->clusters[i].name, b->clusters[i].name) != 0)
			return false;
	for (size_t i = 0; i < a->nhosts; i++)
		if (strcmp(a->hosts[i].name, b->hosts[i].name) != 0 ||
		    a->hosts[i].cluster != b->hosts[i].cluster)
			return false;
	return true;
}

bool
confrenew(struct conf *running, struct conf *fresh, bool with_fences)
{
	struct conf trial, rest;
	bool whole;

	if (!have_same_members(running, fresh))
		return false;
	trial = shallow_copy(running);
	rest = shallow_copy(fresh);
	swap_rules(&trial, &rest, with_fences);
	whole = conf_equal(&trial, fresh);
	x_free(trial.clusters);
	x_free(trial.hosts);
	x_free(rest.clusters);
	x_free(rest.hosts);
	swap_rules(running, fresh, with_fences);
	return whole;
}
