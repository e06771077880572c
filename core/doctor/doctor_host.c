/* Doctor's checks of one host. */
#include <stdlib.h>
#include <string.h>

#include "core/actions/migrate_audit.h"
#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/base/str.h"
#include "core/config/confmanual.h"
#include "core/config/confnet.h"
#include "core/doctor/doctor.h"
#include "core/doctor/doctor_hardware.h"
#include "core/doctor/doctor_host_tools.h"
#include "core/doctor/doctor_nics.h"
#include "core/ha/deviceowner.h"
#include "core/ha/mains.h"
#include "core/model/bootentry.h"
#include "core/model/bridge.h"
#include "core/model/hoststate.h"
#include "core/model/room.h"
#include "core/protect/health.h"
#include "core/validate/conf_fence.h"

enum { SKEW_MAX_MS = 10000, AGENT_PATHS = 2, HINT_MAX = 16 * 1024 };

static const char *const agent_paths[AGENT_PATHS] = { "/usr/sbin/xendeck-agent",
	"/usr/local/sbin/xendeck-agent" };

static bool
logs_in(const struct model *m, const struct host *from, const struct host *to)
{
	return to != from && to->cluster == from->cluster &&
	    to->health == HOST_LIVE && !conf_is_server(model_conf(m), to->id) &&
	    model_conf(m)->clusters[to->cluster].migration !=
	    MIGRATION_BY_CONSOLE;
}

/* The question of PROBE_FORWARDS for that type; NULL if the host has no use for
 * it. A hand-written vif may have its own device and rules, and needs only "-".
 */
static const char *
forwarding_needed(const struct model *m, const struct host *h,
    enum network_type type)
{
	const struct conf *conf = model_conf(m);
	const struct defs *defs = model_defs(m, h->id);

	for (size_t i = 0; i < conf->nnetworks; i++)
		if (conf->networks[i].type == type &&
		    confnet_works_on(&conf->networks[i], h->name))
			return confnet_script(type);
	for (size_t i = 0; defs != NULL && i < defs->n; i++)
		for (size_t k = 0; k < defs->v[i]->nnics; k++) {
			const struct obs_nic *nic = &defs->v[i]->nics[k];

			if (bridge_type(m, h->id, nic) == type &&
			    bridge_forwarded(m, h->id, nic) == NULL)
				return "-";
		}
	return NULL;
}

void
doctor_ask_host(struct buf *lines, const struct model *m, const struct host *h)
{
	probe_line(&lines[h->id], PROBE_CPU, "-", NULL);
	doctor_host_tools_ask(&lines[h->id]);
	doctor_hardware_ask(&lines[h->id]);
	doctor_nics_ask(&lines[h->id], m, h->id);
	for (enum network_type t = NETWORK_ROUTED; t <= NETWORK_NAT; t++)
		if (forwarding_needed(m, h, t) != NULL)
			probe_line(&lines[h->id], PROBE_FORWARDS,
			    forwarding_needed(m, h, t), NULL);
	for (size_t i = 0; i < AGENT_PATHS; i++)
		probe_line(&lines[h->id], PROBE_FILE, agent_paths[i], NULL);
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		struct migrate_login login =
		    migrate_audit_login(m, model_host(m, i));

		if (logs_in(m, h, model_host(m, i)))
			probe_line(&lines[h->id], PROBE_SSH, login.probe, NULL);
	}
}

static bool
is_yes(const struct probe_answer *a)
{
	return a != NULL && a->said == PROBE_YES;
}

static bool
check_link(struct doctor *d, const struct host *h)
{
	static const struct fault down = { TOPIC_SSH, GRADE_PROBLEM,
		"Check that ssh logs in to %s without a password, and that `xl "
		"info` works there, as root or with `sudo -n`." };
	static const struct fault no_xen = { TOPIC_SSH, GRADE_PROBLEM,
		"Make Xen the default of GRUB on %s, and reboot it." };
	static const struct fault off = { TOPIC_SSH, GRADE_PROBLEM,
		"Repair %s if it is broken, and power it on." };

	if (hostoff_is(d->m, h))
		return !findings_check(&d->found, true, &off, h->name,
		    "%s is off.", h->name);
	return !findings_check(&d->found, h->health != HOST_LIVE,
	    h->trouble == LINK_NO_XEN ? &no_xen : &down, h->name,
	    "%s is not connected: %s", h->name,
	    h->reason != NULL ? h->reason : host_health_name(h->health));
}

/* The CPU probe runs xl with the privileges that actions get. */
static void
check_sudo(struct doctor *d, const struct host *h)
{
	const struct probe_answer *a =
	    probes_find(d->probes, h->id, PROBE_CPU, "-");
	const struct fault denied = { TOPIC_SUDO,
		a != NULL ? GRADE_PROBLEM : GRADE_UNKNOWN,
		"Connect to %s as root, or let the user run `sudo -n sh` "
		"there. For a slow host, add --timeout 5m." };

	findings_check(&d->found, !is_yes(a), &denied, h->name,
	    "%s did not run a test script as root.", h->name);
}

/* Whether the host falls back to the shell although its settings prefer the
 * agent. */
static bool
misses_agent(const struct doctor *d, const struct host *h)
{
	return str_same(h->observer, "shell") &&
	    model_conf(d->m)->hosts[h->id].observer != OBSERVER_SHELL;
}

static bool
has_agent_file(const struct doctor *d, const struct host *h)
{
	for (size_t i = 0; i < AGENT_PATHS; i++)
		if (is_yes(probes_find(d->probes, h->id, PROBE_FILE,
			agent_paths[i])))
			return true;
	return false;
}

/* Without a configuration file, host add needs the login too. */
static void
put_server(struct buf *out, const struct conf *conf, uint32_t host)
{
	const struct conf_host *c = &conf->hosts[host];
	struct buf word = BUF_INIT(HINT_MAX);

	if (conf->fixed == NULL) {
		buf_puts(&word, c->name);
	} else {
		buf_printf(&word, "%s%s%s", c->user != NULL ? c->user : "",
		    c->user != NULL ? "@" : "",
		    c->address != NULL ? c->address : c->name);
		if (c->port != 0)
			buf_printf(&word, ":%d", c->port);
	}
	buf_puts(out, " ");
	quote_argv(out, (const char *const[]){ word.p, NULL });
	buf_free(&word);
}

static bool
lacks_agent_beside(const struct doctor *d, uint32_t host, const struct host *h)
{
	const struct host *peer = model_host(d->m, host);

	return peer->cluster == h->cluster && peer->health == HOST_LIVE &&
	    misses_agent(d, peer) && !has_agent_file(d, peer);
}

/* The first host of a cluster that has no agent gets the hint for all. */
static void
hint_at_agent(struct doctor *d, const struct host *h)
{
	struct buf servers = BUF_INIT(HINT_MAX);
	char *fix;
	size_t n = 0;

	for (uint32_t i = 0; i < h->id; i++)
		if (lacks_agent_beside(d, i, h))
			return;
	for (uint32_t i = h->id; i < model_nhosts(d->m); i++)
		if (i == h->id || lacks_agent_beside(d, i, h)) {
			put_server(&servers, model_conf(d->m), i);
			n++;
		}
	fix = x_asprintf("On Debian 12 and 13, `xendeck host add%s` installs "
			 "it. For other systems, see hosts.md.",
	    servers.p);
	findings_check(&d->found, true,
	    &(struct fault){ TOPIC_AGENT, GRADE_HINT, fix }, h->name,
	    "Without xendeck-agent, %s%s the slower shell observer.", h->name,
	    n == 1     ? " uses" :
		n == 2 ? " and one more host use" :
			 " and other hosts use");
	x_free(fix);
	buf_free(&servers);
}

static void
check_agent(struct doctor *d, const struct host *h)
{
	static const struct fault broken = { TOPIC_AGENT, GRADE_PROBLEM,
		"On Debian 12 and 13, `xendeck host add %s` renews it. For "
		"other systems, see hosts.md." };

	if (h->observer == NULL ||
	    model_conf(d->m)->hosts[h->id].observer == OBSERVER_SHELL)
		return;
	if (strcmp(h->observer, "agent") == 0)
		findings_check(&d->found,
		    model_defs(d->m, h->id) != NULL &&
			hostsetup_get(model_setup(d->m, h->id), "listed",
			    NULL) == NULL &&
			hostsetup_get(model_setup(d->m, h->id), HEALTH_OF_HOST,
			    NULL) == NULL,
		    &broken, h->name,
		    "The agent on %s is too old to report health and "
		    "Pacemaker.",
		    h->name);
	if (!misses_agent(d, h))
		return;
	if (has_agent_file(d, h))
		findings_check(&d->found, true, &broken, h->name,
		    "%s uses the slower shell observer: %s", h->name,
		    h->note != NULL ? h->note : "no agent");
	else
		hint_at_agent(d, h);
}

static void
check_trust(struct doctor *d, const struct host *h, const struct host *to)
{
	struct migrate_login login = migrate_audit_login(d->m, to);
	const struct probe_answer *a =
	    probes_find(d->probes, h->id, PROBE_SSH, login.probe);
	struct fault fault = { TOPIC_TRUST,
		a != NULL && a->said == PROBE_NO ? GRADE_PROBLEM :
						   GRADE_UNKNOWN,
		"Test that login as root on %s, or set migration = \"console\" "
		"on the cluster." };
	char fix[600];

	if (a != NULL &&
	    migrate_explain(fix, sizeof fix, a->text, h->name, login.address))
		fault.fix = fix;
	findings_check(&d->found, !is_yes(a), &fault, h->name,
	    "Live migration needs an SSH login from %s to %s: %s", h->name,
	    to->name, a != NULL ? a->text : "not tested");
}

/* The host read its clock at some moment of the poll, which can take seconds.
 */
static void
check_clock(struct doctor *d, const struct host *h)
{
	static const struct fault skewed = { TOPIC_CLOCK, GRADE_PROBLEM,
		"Enable NTP on %s and on this machine: `timedatectl set-ntp "
		"true`." };
	int64_t poll_ms =
	    h->looked.ns != 0 ? mono_diff_ms(h->last, h->looked) : 0;
	int64_t skew = h->clock_ms - h->last_wall_ms;
	bool off = skew > SKEW_MAX_MS || skew < -SKEW_MAX_MS - poll_ms;

	if (h->clock_ms >= 0)
		findings_check(&d->found, off, &skewed, h->name,
		    "The clock of %s is %lld s %s this machine's.", h->name,
		    llabs(skew) / 1000, skew > 0 ? "ahead of" : "behind");
}

static void
check_xendomains(struct doctor *d, const struct host *h)
{
	static const struct fault boots = { TOPIC_XENDOMAINS, GRADE_HINT,
		"Empty /etc/xen/auto on %s, give those VMs autostart = "
		"\"yes\", and run xendeck guard." };
	static const struct fault disarms = { TOPIC_XENDOMAINS, GRADE_PROBLEM,
		"On %s, set XENDOMAINS_SAVE=\"\" in /etc/default/xendomains, "
		"empty /etc/xen/auto, and update xendeck-agent if it is old." };
	const struct conf_cluster *c = &model_conf(d->m)->clusters[h->cluster];
	const char *hazard = bootentry_hazard(d->m, h);

	if (hazard != NULL && c->on_host_down == ON_AUTO &&
	    c->ha != HA_BY_PACEMAKER)
		findings_check(&d->found, true, &disarms, h->name,
		    "%s %s, so guard does not fail it over.", h->name, hazard);
	else
		findings_check(&d->found,
		    conf_cluster_size(model_conf(d->m), h->cluster) > 1 &&
			hostsetup_get(model_setup(d->m, h->id), "boot", NULL) !=
			    NULL,
		    &boots, h->name,
		    "%s starts VMs at boot, even if they have failed over.",
		    h->name);
}

static void
check_setup(struct doctor *d, const struct host *h)
{
	static const struct fault balloons = { TOPIC_BALLOON, GRADE_PROBLEM,
		"On %s, boot Xen with a fixed size such as dom0_mem=4G,max:4G, "
		"and set autoballoon=\"off\" in /etc/xen/xl.conf." };
	static const struct fault unreadable = { TOPIC_DEFINITIONS,
		GRADE_PROBLEM,
		"Correct the files on %s, or its \"definitions\" setting." };
	const struct defs *defs = model_defs(d->m, h->id);

	if (defs == NULL)
		return;
	findings_check(&d->found, room_autoballoons(d->m, h), &balloons,
	    h->name, "%s shrinks dom0 to start VMs, which can starve it.",
	    h->name);
	check_xendomains(d, h);
	if (defs->note != NULL)
		findings_check(&d->found, true, &unreadable, h->name, "%s: %s",
		    h->name, defs->note);
}

static void
check_forwarding(struct doctor *d, const struct host *h, enum network_type type)
{
	static const struct fault unprepared = { TOPIC_BRIDGES, GRADE_PROBLEM,
		"Run `xendeck host add %s --forwarding`." };
	const char *asked = forwarding_needed(d->m, h, type);
	const struct probe_answer *a = asked != NULL ?
	    probes_find(d->probes, h->id, PROBE_FORWARDS, asked) :
	    NULL;

	if (a != NULL)
		findings_check(&d->found, !is_yes(a), &unprepared, h->name,
		    "Routed or NAT guests have no network on %s: %.*s.",
		    h->name, (int)strcspn(a->text, ";"), a->text);
}

static void
check_fencing(struct doctor *d, const struct host *h)
{
	static const struct fault none = { TOPIC_FENCING, GRADE_HINT,
		"Run `xendeck fence add %s --agent AGENT`; see its --help." };
	static const struct fault broken = { TOPIC_FENCING, GRADE_PROBLEM,
		"Correct the \"fence\" setting, then run `xendeck fence %s`." };
	const struct probe_answer *a =
	    probes_find(d->probes, h->id, PROBE_POWER, "-");
	const struct conf *conf = model_conf(d->m);
	const struct conf_host *twin =
	    conf_fence_twin(conf, &conf->hosts[h->id]);

	if (model_conf(d->m)->hosts[h->id].nfences == 0) {
		if (conf_cluster_size(conf, h->cluster) > 1 &&
		    !confmanual_host(conf, h->id))
			findings_check(&d->found, true, &none, h->name,
			    "%s has no fence device; failover needs "
			    "you to make sure that it is off, and "
			    "--confirm-down.",
			    h->name);
	} else if (twin != NULL &&
	    conf->clusters[h->cluster].ha != HA_BY_PACEMAKER) {
		findings_check(&d->found, true, &broken, h->name,
		    "%s and %s have the same fence device.", h->name,
		    twin->name);
	} else if (a == NULL || a->said == PROBE_CANNOT) {
		findings_check(&d->found, true, &broken, h->name,
		    "Cannot read the power state of %s: %s", h->name,
		    a != NULL ? a->text : "timed out");
	} else if (a->said == PROBE_YES && a->text[0] != '\0') {
		findings_check(&d->found, true, &broken, h->name,
		    "A fence device of %s fails: %s", h->name, a->text);
	} else {
		findings_check(&d->found,
		    a->said == PROBE_NO && h->health == HOST_LIVE, &broken,
		    h->name,
		    "%s is running, but its fence device reports power off.",
		    h->name);
	}
}

static void
check_device_owner(struct doctor *d, const struct host *h)
{
	static const struct fault unverified = { TOPIC_FENCING, GRADE_PROBLEM,
		"Plan a shutdown of %s, and run `xendeck ha enable` at a "
		"terminal." };
	static const struct fault untried = { TOPIC_FENCING, GRADE_HINT,
		"Plan a shutdown of %s, and see `xendeck help fence verify`." };

	if (deviceowner_is_only_identified(d->m, h))
		findings_check(&d->found, true, &untried, h->name,
		    "The fence device of %s is identified, but has not "
		    "switched "
		    "it yet, so its account may lack that right.",
		    h->name);
	if (deviceowner_of(d->m, h) == DEVICE_UNVERIFIED)
		findings_check(&d->found, true, &unverified, h->name,
		    "The fence device of %s is unverified, and could cut "
		    "another host.",
		    h->name);
}

static void
check_device_agent(struct doctor *d, const struct host *h)
{
	static const struct fault powerless = { TOPIC_FENCING, GRADE_PROBLEM,
		"Add a BMC, PDU or smart plug with `xendeck fence add %s`, and "
		"remove this device." };
	const struct conf_fence *f =
	    mains_powerless_device(&model_conf(d->m)->hosts[h->id]);

	if (f != NULL)
		findings_check(&d->found, true, &powerless, h->name,
		    "%s cuts no power, so a failover of %s can run its VMs "
		    "twice.",
		    f->agent, h->name);
}

void
doctor_host(struct doctor *d, const struct host *h)
{
	check_fencing(d, h);
	check_device_agent(d, h);
	check_device_owner(d, h);
	if (!check_link(d, h))
		return;
	doctor_host_tools(d, h);
	if (conf_is_server(model_conf(d->m), h->id))
		return;
	check_sudo(d, h);
	check_agent(d, h);
	check_clock(d, h);
	check_setup(d, h);
	doctor_hardware(d, h);
	check_forwarding(d, h, NETWORK_ROUTED);
	check_forwarding(d, h, NETWORK_NAT);
	doctor_nics_host(d, h);
	for (uint32_t i = 0; i < model_nhosts(d->m); i++)
		if (logs_in(d->m, h, model_host(d->m, i)))
			check_trust(d, h, model_host(d->m, i));
}
