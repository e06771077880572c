/* host remove: takes an empty host out of its cluster. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/ha/failover.h"
#include "core/hosts/haleave.h"
#include "core/hosts/hostentry.h"
#include "core/hosts/hoststore.h"
#include "core/hosts/leaving.h"
#include "core/model/mirror.h"
#include "core/model/notice.h"
#include "tui/call/form_fields.h"
#include "tui/session/guard_host.h"
#include "tui/session/settings.h"

static void
warn_of_mirrors(struct verb_result *out, const struct host *h,
    const struct model *m)
{
	struct mirror mirror;

	FOR_EACH_VM (vm, m)
		if (mirror_of(&mirror, m, vm) != MIRROR_NONE && mirror.ours &&
		    (mirror.host == h->id || mirror.peer == h->id))
			verb_warn(out,
			    "The mirror of %s has one side left. Under ha "
			    "enable, guard fills another host.",
			    vm->name);
}

static void
warn(struct verb_result *out, const struct host *h, const struct model *m)
{
	failover_risk_boot(&out->plan, h, false, m);
	verb_warn(out,
	    "%s keeps Xen, its disks and its guest files. Start none of those "
	    "VMs there.",
	    h->name);
	warn_of_mirrors(out, h, m);
	FOR_EACH_HOST (down, m) {
		if (down->cluster != h->cluster || down->health == HOST_LIVE)
			continue;
		if (down == h)
			verb_warn(out,
			    "%s is down. Reinstall it before it boots on this "
			    "network again.",
			    h->name);
		else if (h->cluster == conf_ha_cluster(model_conf(m)))
			verb_warn(out,
			    "%s is down, and keeps the key of %s. When it is "
			    "back, run: xendeck ha enable",
			    down->name, h->name);
	}
}

static int
remove_store(struct verb_result *out, struct buf *change, const struct host *h,
    const struct conf *conf, struct err *err)
{
	for (size_t i = 0; i < conf->nstores; i++) {
		const struct conf_store *s = &conf->stores[i];

		if (confstore_host(conf, s->name) != h->id)
			continue;
		if (hoststore_remove(change, conf, s->name, err) != 0)
			return -1;
		verb_warn(out,
		    "The store %s leaves with it. Its backups stay in %s. "
		    "Afterwards, choose another store: see xendeck protect "
		    "--all.",
		    s->name, s->location);
	}
	return 0;
}

static int
remove_entries(struct verb_result *out, const uint32_t *hosts, size_t n,
    const struct model *m, struct err *err)
{
	struct buf change = BUF_INIT(BUF_UNLIMITED);
	const struct host *h;
	int rc;

	for (size_t i = 0; i < n; i++) {
		h = model_host(m, hosts[i]);
		if (leaving_check_rules(h, model_conf(m), err) != 0 ||
		    remove_store(out, &change, h, model_conf(m), err) != 0) {
			buf_free(&change);
			return -1;
		}
		hostentry_remove(&change, h->name);
	}
	h = model_host(m, hosts[0]);
	rc = settings_plan_nodes(out, change.p, h->id, m, err);
	buf_free(&change);
	if (rc != 0)
		return err_prefix(err,
		    "cannot remove %s from the configuration", h->name);
	if (out->incomplete)
		plan_cut(&out->plan, 0);
	return 0;
}

/* A job cannot outlast guard's move, so guard's host only checks the change. */
static int
plan_with_ha(struct verb_result *out, const struct host *h,
    const struct model *m, struct err *err)
{
	if (haleave_check(h, m, err) != 0)
		return -1;
	haleave_begin(&out->plan, h, m);
	if (remove_entries(out, &h->id, 1, m, err) != 0)
		return -1;
	if (out->incomplete)
		return 0;
	if (h->id != conf_self(model_conf(m))) {
		haleave_end(&out->plan, h, m);
		return 0;
	}
	plan_cut(&out->plan, 0);
	verb_warn(out,
	    "Guard moves to %s first. Keep %s on until xendeck ha status no "
	    "longer lists it.",
	    haleave_hand_over(&out->plan, h, m), h->name);
	return 0;
}

static int
plan_group(struct verb_result *out, const uint32_t *hosts, size_t n,
    const struct model *m, struct err *err)
{
	const struct host *h = model_host(m, hosts[0]);

	if (leaving_check_group(hosts, n, m, err) != 0)
		return -1;
	for (size_t i = 0; i < n; i++)
		warn(out, model_host(m, hosts[i]), m);
	verb_warn(out, "SSH keys that were installed by hand stay valid.");
	snprintf(out->word, sizeof out->word, "%s", h->name);
	if (h->cluster == conf_ha_cluster(model_conf(m)))
		return plan_with_ha(out, h, m, err);
	if (model_conf(m)->hosts[h->id].is_self &&
	    strstr(model_conf(m)->file, CONF_HA_FOLDER "/") != NULL)
		return err_set(err, ERR_REFUSED,
		    "these settings leave with %s, so run this on a host that "
		    "stays",
		    h->name);
	for (size_t i = 0; i < n; i++)
		if (guard_host_check_leaving(model_host(m, hosts[i]), m, err) !=
		    0)
			return -1;
	for (size_t i = 0; i < n; i++)
		leaving_plan(&out->plan, model_host(m, hosts[i]), m);
	return remove_entries(out, hosts, n, m, err);
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	uint32_t *hosts = x_calloc(call->args.n, sizeof *hosts);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < call->args.n; i++)
		rc = verb_call_host(&hosts[i], call->args.v[i], m, err);
	if (rc == 0)
		rc = plan_group(out, hosts, call->args.n, m, err);
	x_free(hosts);
	return rc;
}

const struct verb verb_host_remove = {
	.name = "host remove",
	.title = "Remove a host",
	.operands = { { "HOST", .type = IS_HOST | IS_REPEATED } },
	.options = OPTIONS(OPTION_SECOND_COPY),
	.help = "take an empty host out, and revoke its SSH keys",
	.details = "No VM may run there, or need its disks, definition or "
		   "replica. A dead host must have been failed over. Without "
		   "ha enable, all dead hosts leave together.",
	.search = "retire decommission node",
	.callings = "leave cluster",
	.examples = "host remove cs3",
	.plan = plan,
	.subjects = FOR_HOST,
	.rare = true,
};
