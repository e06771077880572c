/* host remove: takes an empty host out of its cluster. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/config/confinherit.h"
#include "core/config/confkey.h"
#include "core/ha/failover.h"
#include "core/hosts/haleave.h"
#include "core/hosts/hostentry.h"
#include "core/hosts/hoststore.h"
#include "core/hosts/leaving.h"
#include "core/model/mirror.h"
#include "core/model/notice.h"
#include "tui/call/form_fields.h"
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
	verb_warn(out, "SSH keys that were installed by hand stay valid.");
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
		else
			verb_warn(out, "%s is down, and keeps the key of %s.",
			    down->name, h->name);
	}
}

/* Where the replicas go instead is the operator's choice. */
static int
check_replica_rules(const struct host *h, const struct conf *conf,
    struct err *err)
{
	char key[CONFKEY_TEXT];
	struct confkey k;

	for (size_t i = 0; i < conf->nreplicas; i++) {
		if (!globs_match(conf->replicas[i].to, h->name) ||
		    confinherit_takes(CONF_REPLICA, &conf->replicas[i],
			conf_find_setting(CONF_REPLICA, "to")))
			continue;
		confkey_entry_at(&k, conf, confkey_kind(CONF_REPLICA), i);
		return err_set(err, ERR_CONF,
		    "a rule sends replicas to %s. First name other hosts, or "
		    "none: xendeck config set '%s.to' 'HOST...'",
		    h->name, confkey_text(key, &k));
	}
	return 0;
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
remove_entry(struct verb_result *out, const struct host *h,
    const struct model *m, struct err *err)
{
	struct buf change = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (check_replica_rules(h, model_conf(m), err) != 0 ||
	    remove_store(out, &change, h, model_conf(m), err) != 0) {
		buf_free(&change);
		return -1;
	}
	hostentry_remove(&change, h->name);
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
	if (remove_entry(out, h, m, err) != 0)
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
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct host *h;
	uint32_t host;

	if (verb_call_host(&host, call->args.v[0], m, err) != 0)
		return -1;
	h = model_host(m, host);
	if (leaving_check_cluster(h, m, err) != 0)
		return -1;
	warn(out, h, m);
	snprintf(out->word, sizeof out->word, "%s", h->name);
	if (h->cluster == conf_ha_cluster(model_conf(m)))
		return plan_with_ha(out, h, m, err);
	if (model_conf(m)->hosts[host].is_self &&
	    strstr(model_conf(m)->file, CONF_HA_FOLDER "/") != NULL)
		return err_set(err, ERR_REFUSED,
		    "these settings leave with %s, so run this on a host that "
		    "stays",
		    h->name);
	leaving_plan(&out->plan, h, m);
	return remove_entry(out, h, m, err);
}

const struct verb verb_host_remove = {
	.name = "host remove",
	.title = "Remove a host",
	.operands = { OPERAND_HOST },
	.options = OPTIONS(OPTION_SECOND_COPY),
	.help = "take an empty host out, and revoke its SSH keys",
	.details = "No VM may run there, or need its disks, definition or "
		   "replica. A dead host must have been failed over.",
	.search = "retire decommission node",
	.callings = "leave cluster",
	.examples = "host remove cs3",
	.plan = plan,
	.subjects = FOR_HOST,
	.rare = true,
};
