/* Lookups in Pacemaker's facts. */
#include "core/model/pacemaker.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/str.h"
#include "core/model/notice.h"
#include "core/xen/hostsetup.h"
#include "core/xen/lastknown.h"

static const char *
fact(const struct model *m, uint32_t host, const char *kind, const char *key)
{
	return hostsetup_get(model_setup(m, host), kind, key);
}

static bool
has_quorum(const struct model *m, uint32_t host)
{
	const char *quorum = fact(m, host, "crm", "quorum");

	return quorum != NULL && strcmp(quorum, "yes") == 0;
}

bool
pacemaker_is_declared(const struct model *m, uint32_t cluster)
{
	return model_conf(m)->clusters[cluster].ha == HA_BY_PACEMAKER;
}

bool
pacemaker_runs(const struct model *m, uint32_t host)
{
	return fact(m, host, "crm", "running") != NULL;
}

uint32_t
pacemaker_host(const struct model *m, uint32_t cluster)
{
	uint32_t found = MODEL_NONE;

	for (uint32_t i = 0; i < model_nhosts(m) && !has_quorum(m, found); i++)
		if (model_host(m, i)->cluster == cluster &&
		    model_host(m, i)->health == HOST_LIVE &&
		    fact(m, i, "crm", "quorum") != NULL)
			found = i;
	return found;
}

static bool
had_quorum(const struct model *m, uint32_t host)
{
	const char *row = fact(m, host, "crm-status", "cluster");

	return row != NULL && strncmp(row, "ok ", strlen("ok ")) == 0;
}

uint32_t
pacemaker_reporter(const struct model *m, uint32_t cluster)
{
	uint32_t found = MODEL_NONE;

	for (uint32_t i = 0; i < model_nhosts(m) && !had_quorum(m, found); i++)
		if (model_host(m, i)->cluster == cluster &&
		    model_host(m, i)->health == HOST_LIVE &&
		    fact(m, i, "crm-status", "cluster") != NULL &&
		    !lastknown_is_overdue(model_setup(m, i),
			LASTKNOWN_PACEMAKER, model_wall_ms(m)))
			found = i;
	return found != MODEL_NONE ? found : pacemaker_host(m, cluster);
}

/* -1 if the host's report has come, but this machine cannot parse it. */
static int
check_readable(const struct model *m, uint32_t host, struct err *err)
{
	const char *why = fact(m, host, "crm", "unreadable");

	if (why == NULL)
		return 0;
	return err_set(err, ERR_FAILED, "cannot read Pacemaker's state: %s",
	    why);
}

int
pacemaker_unknown(const struct model *m, uint32_t cluster, struct err *err)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == cluster &&
		    check_readable(m, i, err) != 0)
			return -1;
	return err_set(err, ERR_UNREACHABLE,
	    "no host of %s reports Pacemaker's state. Check that crm_mon works "
	    "there "
	    "(package pacemaker-cli-utils), and that xendeck-agent is current",
	    model_conf(m)->clusters[cluster].name);
}

uint32_t
pacemaker_usable(const struct model *m, uint32_t cluster, struct err *err)
{
	const char *name = model_conf(m)->clusters[cluster].name;
	uint32_t via = pacemaker_host(m, cluster);

	if (!pacemaker_is_declared(m, cluster))
		err_set(err, ERR_REFUSED,
		    "cluster %s lacks the setting ha = \"pacemaker\"", name);
	else if (via == MODEL_NONE)
		pacemaker_unknown(m, cluster, err);
	else if (!has_quorum(m, via))
		err_set(err, ERR_REFUSED,
		    "Pacemaker has no quorum in %s; see xendeck pacemaker "
		    "status",
		    name);
	else
		return via;
	return MODEL_NONE;
}

static bool
is_same_host(const char *a, const char *b)
{
	size_t n = strcspn(a, ".");

	return b != NULL && strcspn(b, ".") == n && strncasecmp(a, b, n) == 0;
}

/* By the host's own name, else by ours, either without its domain. */
const char *
pacemaker_node(const struct model *m, uint32_t via, uint32_t host)
{
	const char *const names[] = { model_host(m, host)->facts.hostname,
		model_host(m, host)->name };

	for (size_t i = 0; i < 2; i++) {
		const struct setup_fact *f = NULL, *found = NULL;
		size_t n = 0;

		while ((f = hostsetup_next(model_setup(m, via), "crm-node",
			    NULL, f)) != NULL)
			if (is_same_host(f->key, names[i]) && n++ == 0)
				found = f;
		if (n == 1)
			return found->key;
	}
	return NULL;
}

const char *
pacemaker_resource(const struct model *m, uint32_t via, const char *vm)
{
	const char *id = fact(m, via, "crm-vm", vm);
	const struct uuid any = { { 0 } };

	for (uint32_t i = 0;
	     id == NULL && via != MODEL_NONE && i < model_nhosts(m); i++) {
		const struct def *d = defs_find(model_defs(m, i), &any, vm);

		if (d != NULL &&
		    model_host(m, i)->cluster == model_host(m, via)->cluster)
			id = fact(m, via, "crm-vm", d->path);
	}
	return id;
}

const char *
pacemaker_managed(const struct model *m, uint32_t via, const char *vm)
{
	const char *id = pacemaker_resource(m, via, vm);

	return id != NULL && fact(m, via, "crm-unmanaged", id) == NULL ? id :
									 NULL;
}

int
pacemaker_check_unmanaged(const struct model *m, uint32_t cluster,
    const char *vm, struct err *err)
{
	bool declared = pacemaker_is_declared(m, cluster), runs = declared;
	const char *id;
	uint32_t via;

	for (uint32_t i = 0; !runs && i < model_nhosts(m); i++)
		runs = pacemaker_runs(m, i) &&
		    model_host(m, i)->cluster == cluster;
	if (!runs)
		return 0;
	/* The Pacemaker that ha enable has set up runs only guard. */
	if ((via = pacemaker_host(m, cluster)) == MODEL_NONE)
		return pacemaker_has_guard(m, cluster) ?
		    0 :
		    pacemaker_unknown(m, cluster, err);
	if ((id = pacemaker_managed(m, via, vm)) == NULL)
		return 0;
	if (!declared)
		return err_set(err, ERR_REFUSED,
		    "Pacemaker manages %s. To act through it, set ha = "
		    "\"pacemaker\" on the cluster",
		    vm);
	return err_set(err, ERR_REFUSED,
	    "Pacemaker manages %s, and would treat this as a failure. Use "
	    "start, shutdown or migrate, "
	    "or first run: xendeck pacemaker unmanage %s",
	    vm, id);
}

bool
pacemaker_has_guard(const struct model *m, uint32_t cluster)
{
	return model_conf(m)->clusters[cluster].ha == HA_ON_HOSTS;
}

bool
pacemaker_is_bypassed(const struct model *m, uint32_t cluster)
{
	uint32_t via = pacemaker_host(m, cluster);

	return !pacemaker_has_guard(m, cluster) && via != MODEL_NONE &&
	    fact(m, via, "crm-status", "resource " PACEMAKER_GUARD) != NULL;
}

static bool
guard_has_outlived(const struct model *m, const struct host *h)
{
	const struct notice *n = notice_find(m, NOTICE_GUARD, h->cluster, "");

	return n != NULL && h->trouble_since.ns != MONO_NEVER.ns &&
	    model_wall_ms(m) - notice_at_ms(n) <
	    mono_diff_ms(model_now(m), h->trouble_since);
}

bool
pacemaker_may_have_lost_guard(const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (pacemaker_has_guard(m, h->cluster) &&
		    h->health != HOST_LIVE && !guard_has_outlived(m, h))
			return true;
	return false;
}

static bool
is_started(const char *status)
{
	return status != NULL &&
	    strncmp(status, "ok Started", strlen("ok Started")) == 0 &&
	    strstr(status, ", unmanaged") == NULL;
}

const struct host *
pacemaker_guard_elsewhere(const struct model *m, uint32_t cluster)
{
	const char *status = fact(m, pacemaker_host(m, cluster), "crm-status",
	    "resource " PACEMAKER_GUARD);
	uint32_t self = conf_self(model_conf(m));
	char started[300];

	if (status == NULL || self == CONF_NO_HOST)
		return NULL;
	FOR_EACH_HOST (h, m) {
		snprintf(started, sizeof started, "ok Started on %s ", h->name);
		if (h->id != self &&
		    strncmp(status, started, strlen(started)) == 0 &&
		    pacemaker_view_of(m, h->id) == PACEMAKER_MEMBER)
			return h;
	}
	return NULL;
}

static const char *
node_state(const struct model *m, uint32_t via, uint32_t host)
{
	char key[300];

	snprintf(key, sizeof key, "node %s", model_host(m, host)->name);
	return fact(m, via, "crm-status", key);
}

enum pacemaker_view
pacemaker_view_of(const struct model *m, uint32_t host)
{
	const char *state = node_state(m,
	    pacemaker_host(m, model_host(m, host)->cluster), host);

	if (state != NULL && strcmp(state, PACEMAKER_ONLINE) == 0)
		return PACEMAKER_MEMBER;
	if (state != NULL && strcmp(state, PACEMAKER_UNCLEAN) == 0)
		return PACEMAKER_FENCING;
	return PACEMAKER_ABSENT;
}

static int
check_rows(const struct model *m, uint32_t host, struct err *err)
{
	const char *name = model_host(m, host)->name;
	const char *state = node_state(m, host, host);
	const struct setup_fact *f = NULL;

	if (state == NULL)
		return err_set(err, ERR_FAILED, "Pacemaker does not run on %s",
		    name);
	if (!had_quorum(m, host))
		return err_set(err, ERR_FAILED,
		    "Pacemaker has no quorum on %s; if the other hosts run, "
		    "allow UDP ports 5405 and 5406 between them",
		    name);
	if (strcmp(state, PACEMAKER_STANDBY) == 0)
		return err_set(err, ERR_FAILED, "%s is in Pacemaker's standby",
		    name);
	if (fact(m, host, "crm-status", "maintenance-mode") != NULL)
		return err_set(err, ERR_FAILED,
		    "Pacemaker is in maintenance-mode");
	if (strcmp(state, PACEMAKER_MAINTENANCE) == 0)
		return err_set(err, ERR_FAILED,
		    "%s is in Pacemaker's maintenance mode", name);
	if (strcmp(state, PACEMAKER_ONLINE) != 0)
		return err_set(err, ERR_FAILED, "Pacemaker's state of %s is%s",
		    name, state + strcspn(state, " "));
	if (fact(m, host, "crm-status", "fencing") != NULL ||
	    !is_started(fact(m, host, "crm-status",
		"resource " PACEMAKER_POWER)))
		return err_set(err, ERR_FAILED,
		    "Pacemaker's fencing is not active");
	if (!is_started(fact(m, host, "crm-status",
		"resource " PACEMAKER_GUARD)))
		return err_set(err, ERR_FAILED,
		    "Pacemaker is not in control of guard");
	while ((f = hostsetup_next(model_setup(m, host), "crm-status", NULL,
		    f)) != NULL)
		if (strstr(f->key, "cli-ban-" PACEMAKER_GUARD) != NULL)
			return err_set(err, ERR_FAILED,
			    "guard is banned from a host");
	return 0;
}

const char *
pacemaker_undo(const struct model *m, uint32_t host)
{
	const char *state = node_state(m, host, host);

	if (model_setup(m, host)->text != NULL && !pacemaker_runs(m, host))
		return "systemctl enable --now corosync pacemaker";
	if (fact(m, host, "crm-status", "maintenance-mode") != NULL)
		return "crm_attribute --name maintenance-mode --delete";
	if (str_same(state, PACEMAKER_STANDBY))
		return "crm_standby --delete";
	if (str_same(state, PACEMAKER_MAINTENANCE))
		return "crm_attribute --node $(crm_node -n) --name maintenance "
		       "--delete";
	if (fact(m, host, "crm-unmanaged", PACEMAKER_GUARD) != NULL)
		return "crm_resource -r " PACEMAKER_GUARD
		       " --meta -d is-managed";
	return NULL;
}

int
pacemaker_check_guard(const struct model *m, uint32_t host, struct err *err)
{
	const char *name = model_host(m, host)->name;

	if (check_readable(m, host, err) != 0)
		return -1;
	if (model_setup(m, host)->text == NULL)
		return err_set(err, ERR_FAILED,
		    "%s has not reported Pacemaker's state yet", name);
	if (pacemaker_runs(m, host) && fact(m, host, "crm", "quorum") == NULL)
		return err_set(err, ERR_FAILED,
		    "Pacemaker does not answer on %s; see systemctl status "
		    "pacemaker there",
		    name);
	return check_rows(m, host, err);
}

int
pacemaker_check_armed(const struct model *m, uint32_t host, struct err *err)
{
	if (lastknown_is_overdue(model_setup(m, host), LASTKNOWN_PACEMAKER,
		model_wall_ms(m)))
		return pacemaker_check_guard(m, host, err);
	if (node_state(m, host, host) != NULL)
		return check_rows(m, host, err);
	if (fact(m, host, "busy", LASTKNOWN_PACEMAKER) != NULL)
		return 0;
	return pacemaker_check_guard(m, host, err);
}
