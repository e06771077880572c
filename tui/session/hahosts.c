/* Hosts are added and removed without the admin machine, whose list therefore
 * never decides who is a member. */
#include "tui/session/hahosts.h"

#include <stdio.h>
#include <string.h>

#include "backends/config/confwrite.h"
#include "backends/hasetup/host_list.h"
#include "backends/hasync/forward_command.h"
#include "core/base/mem.h"
#include "core/config/confedit.h"
#include "core/hosts/hostentry.h"
#include "tui/session/settings.h"

int
hahosts_align(struct conf *conf, struct conf *theirs, struct buf *changes,
    const bool *keep, struct err *err)
{
	struct err ignored = { 0 }; /* the survey that follows reports it */

	if (conf_ha_cluster(conf) == CONF_NO_CLUSTER ||
	    conf_self(conf) != CONF_NO_HOST ||
	    host_list_fetch(theirs, conf, &ignored) != 0)
		return 0;
	hostentry_align(changes, conf, theirs, keep);
	if (changes->len == 0 ||
	    settings_draft(conf, conf, changes->p, err) == 0)
		return 0;
	return err_prefix(err,
	    "the cluster has other hosts now, so correct %s, or run this on a "
	    "host",
	    conf->file);
}

void
hahosts_keep_fence_delay(struct buf *changes, const struct conf_cluster *c,
    const struct conf *theirs)
{
	uint32_t i = conf_ha_cluster(theirs);
	char *entry, value[24];

	if (i == CONF_NO_CLUSTER ||
	    theirs->clusters[i].fence_delay_ms <= c->fence_delay_ms)
		return;
	entry = x_asprintf("cluster.%s", c->name);
	snprintf(value, sizeof value, "%dms",
	    theirs->clusters[i].fence_delay_ms);
	confedit_add(changes, entry, "fence_delay", value);
	x_free(entry);
}

/* Whether the files have the key, so that its removal would change them. */
static bool
is_written(const char *key, const struct conf *conf)
{
	struct buf removal = BUF_INIT(BUF_UNLIMITED);
	struct err ignored;
	struct confdraft d;
	bool found = false;

	confedit_add(&removal, key, NULL, NULL);
	if (confwrite_draft(&d, conf, conf->stamp, removal.p, &ignored) == 0)
		for (size_t i = 0; i < d.doc.nfiles; i++)
			found |= strcmp(d.doc.files[i].before,
				     d.doc.files[i].text) != 0;
	confwrite_free(&d);
	buf_free(&removal);
	return found;
}

bool
hahosts_is_fencing_undecided(const struct conf_cluster *c,
    const struct conf *conf)
{
	char *key = x_asprintf("cluster.%s.fence_verified_only", c->name);
	const bool is_undecided =
	    !c->fence_verified_only && !is_written(key, conf);

	x_free(key);
	return is_undecided;
}

bool
hahosts_restrict_fencing(struct buf *changes, const struct conf_cluster *c,
    const struct conf *conf)
{
	char *key = x_asprintf("cluster.%s.fence_verified_only", c->name);
	const bool adds = hahosts_is_fencing_undecided(c, conf);

	if (adds)
		confedit_add(changes, key, NULL, "true");
	x_free(key);
	return adds || c->fence_verified_only;
}

int
hahosts_fetch(struct conf *theirs, const struct conf *conf, struct err *err)
{
	if (host_list_fetch(theirs, conf, err) != 0)
		return err_prefix(err, "cannot read the settings of the hosts");
	return 0;
}

static bool
is_one_cluster(const struct forward_command_node *nodes, size_t member,
    const struct conf *conf)
{
	for (size_t i = 0; i < conf->nhosts; i++) {
		if (!nodes[i].answers ||
		    strcmp(nodes[i].cluster, nodes[member].cluster) == 0)
			continue;
		fprintf(stderr,
		    "xendeck: warning: %s is in an HA cluster without %s, so "
		    "commands bypass its guard. Name only the hosts of one "
		    "cluster\n",
		    conf->hosts[member].name, conf->hosts[i].name);
		return false;
	}
	return true;
}

size_t
hahosts_discover(struct starter *hosts, const struct conf *conf)
{
	struct forward_command_node *nodes = forward_command_identify(conf);
	size_t member = 0, n = 0;

	while (member < conf->nhosts && nodes[member].nhosts == 0)
		member++;
	if (member < conf->nhosts && is_one_cluster(nodes, member, conf)) {
		hosts->has_ha = true;
		n = nodes[member].nhosts;
		for (size_t i = 0; i < conf->nhosts; i++)
			starter_rename(hosts, i, nodes[i].name);
	}
	x_free(nodes);
	return n;
}
