/* guard status and ha status: what guard has published in the journal. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/config/confmanual.h"
#include "core/ha/mains.h"
#include "core/model/notice.h"
#include "core/model/pacemaker.h"
#include "core/protect/health.h"
#include "core/protect/remedy.h"
#include "tui/cli/verb.h"
#include "tui/cmd/ha/ha_status.h"
#include "tui/session/hanode.h"
#include "tui/session/harevision.h"
#include "tui/session/known.h"
#include "tui/term/jsonout.h"

static bool
has_guard(const struct session *s, uint32_t cluster)
{
	return notice_find(s->model, NOTICE_GUARD, cluster, "") != NULL;
}

void
verb_doubt_guard(struct session *s)
{
	uint32_t cluster = conf_ha_cluster(&s->conf);

	if (cluster != CONF_NO_CLUSTER && !hanode_runs_guard())
		notice_apply(s->model,
		    &(struct notice){ NOTICE_GUARD, cluster, "", "", 0 });
}

/* A forecast is as current as the guard that made it. */
static void
print_forecasts(const struct session *s, uint32_t cluster, bool json)
{
	const struct conf_cluster *c = &s->conf.clusters[cluster];
	const char *comma = "";

	if (c->on_host_down != ON_AUTO || c->ha == HA_BY_PACEMAKER ||
	    !has_guard(s, cluster) ||
	    notice_find(s->model, NOTICE_HOLD, cluster, "") != NULL)
		return;
	for (size_t i = 0; i < s->conf.nhosts; i++) {
		const struct notice *n = notice_find(s->model, NOTICE_FORECAST,
		    cluster, s->conf.hosts[i].name);

		if (n != NULL && json) {
			printf("%s{ \"host\": ", comma);
			jsonout_string(n->name);
			jsonout_member("text", n->text);
			printf(" }");
			comma = ", ";
		} else if (n != NULL) {
			printf("  if %s fails: %s\n", n->name, n->text);
		}
	}
}

/* Returns how many VMs would stay down if their host failed; -1 without a guard
 * that forecasts it. */
static int64_t
count_stay_down(const struct session *s, uint32_t cluster)
{
	const struct conf_cluster *c = &s->conf.clusters[cluster];
	int64_t sum = 0;

	if (c->on_host_down != ON_AUTO || c->ha == HA_BY_PACEMAKER ||
	    !has_guard(s, cluster))
		return -1;
	for (size_t i = 0; i < s->conf.nhosts; i++) {
		const struct notice *n = notice_find(s->model, NOTICE_STAY_DOWN,
		    cluster, s->conf.hosts[i].name);

		sum += n != NULL ? span_number(n->text) : 0;
	}
	return sum;
}

static void
print_versions(const struct conf *conf, uint32_t cluster, bool json)
{
	char version[VERSION_TEXT];
	size_t n = 0;

	for (size_t i = 0; i < conf->nhosts; i++) {
		const struct conf_host *h = &conf->hosts[i];

		if (h->cluster != cluster ||
		    !harevision_peer_differs(version, conf, h))
			continue;
		if (json) {
			fputs(n == 0 ? ", \"other_versions\": { " : ", ",
			    stdout);
			jsonout_string(h->name);
			printf(": \"%s\"", version);
		} else {
			printf(
			    "  %s has xendeck %s, but %s has " XENDECK_VERSION
			    "\n",
			    h->name, version,
			    conf->hosts[conf_self(conf)].name);
		}
		n++;
	}
	if (n > 0)
		fputs(json ? " }" :
			     "    Upgrade the older one. The hosts compare "
			     "versions every 5 minutes.\n",
		    stdout);
}

static enum ha_state
describe(char text[NOTICE_TEXT], const struct session *s, uint32_t cluster)
{
	enum ha_state state = notice_ha(text, s->model, cluster);

	if (state == HA_UNUSED &&
	    s->conf.clusters[cluster].ha == HA_BY_PACEMAKER)
		snprintf(text, NOTICE_TEXT,
		    "Pacemaker fails over; see xendeck pacemaker status");
	if (state == HA_UNARMED && !has_guard(s, cluster) &&
	    conf_ha_cluster(&s->conf) == cluster && hanode_runs_guard())
		snprintf(text, NOTICE_TEXT,
		    "HA not armed: guard does not respond");
	return state;
}

static void
print_json(const struct session *s, uint32_t cluster, enum ha_state state,
    const char *text)
{
	static const char *const states[] = { [HA_UNUSED] = "manual",
		[HA_ARMED] = "armed",
		[HA_HOLD] = "hold",
		[HA_UNARMED] = "not-armed" };
	const struct conf_cluster *c = &s->conf.clusters[cluster];
	const char *upgrade = harevision_advice(&s->conf);
	int64_t down = count_stay_down(s, cluster);

	printf("{ \"state\": \"%s\"", states[state]);
	jsonout_member("cluster", c->name);
	jsonout_member("text", text);
	jsonout_member("ha", c->ha == HA_BY_PACEMAKER ? "pacemaker" : "guard");
	jsonout_bool("notifies", conf_notifies(&s->conf));
	if (down >= 0)
		printf(", \"stay_down\": %" PRId64, down);
	if (upgrade != NULL)
		jsonout_member("upgrade", upgrade);
	print_versions(&s->conf, cluster, true);
	printf(", \"hosts\": [");
	print_forecasts(s, cluster, true);
	printf("] }\n");
}

static void
print_remedy(const struct session *s, struct remedy r)
{
	char text[REMEDY_TEXT];

	printf("    Next: %s\n", remedy_text(text, &r, "xendeck ", s->model));
}

static void
print_text(const struct session *s, uint32_t cluster, enum ha_state state,
    const char *text)
{
	int64_t down = count_stay_down(s, cluster);

	printf("%s: %s", s->conf.clusters[cluster].name,
	    text[0] == '\0' ? "failover is manual" : text);
	if (down > 0)
		printf("%s %" PRId64 " %s host failed",
		    state == HA_ARMED ? ", but" : ";", down,
		    down == 1 ? "VM would stay down if its" :
				"VMs would stay down if their");
	putchar('\n');
	print_forecasts(s, cluster, false);
	print_versions(&s->conf, cluster, false);
	if (state == HA_UNARMED && !has_guard(s, cluster) &&
	    conf_ha_cluster(&s->conf) != cluster) {
		print_remedy(s, remedy_for_unarmed(s->model, cluster));
		puts("    If it runs already, join the group xendeck, or use "
		     "guard's \"journal\".");
	}
}

static bool
lacks_failover(const struct conf_cluster *c, enum ha_state state)
{
	if (state == HA_UNUSED)
		return c->role == ROLE_XEN && c->ha != HA_BY_PACEMAKER;
	return state != HA_ARMED;
}

int
ha_status_print_guard(struct session *s, const struct verb_call *call)
{
	bool json = verb_call_flag(call, "--json");
	const char *upgrade = harevision_advice(&s->conf);
	struct mono next = MONO_NEVER;
	int rc = 0;

	if (s->conf.sim.sandbox) /* no guard has looked at its hosts */
		session_await(s, NEED_DEFS);
	model_tick(s->model, loop_now(), loop_wall_ms(), &next);
	verb_doubt_guard(s);
	for (uint32_t i = 0; i < s->conf.nclusters; i++) {
		char text[NOTICE_TEXT];
		enum ha_state state = describe(text, s, i);

		if (json)
			print_json(s, i, state, text);
		else
			print_text(s, i, state, text);
		if (lacks_failover(&s->conf.clusters[i], state))
			rc = ERR_ALARM;
	}
	if (upgrade != NULL && !json)
		printf("  %s\n", upgrade);
	return rc;
}

static void
print_way_out(const struct session *s, const struct host *h)
{
	struct err err;

	if (h->health != HOST_LIVE) {
		const struct remedy r = remedy_needs_confirmation(s->model, h) ?
		    (struct remedy){ REMEDY_FAILOVER_BY_HAND, .host = h } :
		    remedy_for_stranded(s->model, h);
		const struct remedy cut = { REMEDY_FAILOVER, .host = h };
		char text[REMEDY_TEXT];

		printf("  %s %s. Bring it back if you can.\n", h->name,
		    link_trouble_words(h->trouble));
		print_remedy(s, r);
		if (r.id == REMEDY_FAILOVER_BY_HAND &&
		    !confmanual_host(&s->conf, h->id) &&
		    remedy_obstacle(text, &cut, s->model)[0] == '\0')
			printf("    If it hangs, this cuts its power: xendeck "
			       "%s\n",
			    remedy_command(text, &cut, s->model));
	} else if (health_check_space(s->model, h->id, &err) != 0 ||
	    pacemaker_check_guard(s->model, h->id, &err) != 0) {
		printf("  %s\n", err.msg);
	}
}

static void
print_mains(const struct session *s)
{
	size_t n = 0;

	for (size_t i = 0; i < s->conf.nhosts; i++) {
		const struct conf_host *h = &s->conf.hosts[i];

		if (has_guard(s, h->cluster) && mains_loss_needs_operator(h))
			printf("%s%s", n++ == 0 ? "  only a BMC fences " : ", ",
			    h->name);
	}
	if (n > 0)
		puts(":\n    a dead power supply needs a PDU, a smart plug or "
		     "your confirmation");
}

static void
print_unverified(const struct session *s, uint32_t cluster)
{
	for (size_t i = 0; i < s->conf.nhosts; i++) {
		const struct conf_host *h = &s->conf.hosts[i];
		/* Only its peers know about this host's own device. */
		const struct notice *verified =
		    notice_find(s->model, NOTICE_VERIFIED, cluster, h->name);

		if (h->cluster != cluster || h->nfences == 0)
			continue;
		if (hanode_suspects_device(h))
			printf(
			    "  %s lost its own power while it cut that of %s:\n"
			    "    the fence devices may be swapped, so that of "
			    "%s is not used\n",
			    s->conf.hosts[conf_self(&s->conf)].name, h->name,
			    h->name);
		else if (!hanode_is_verified(h) && verified == NULL)
			printf("  the fence device of %s is unverified; see "
			       "xendeck help fence verify\n",
			    h->name);
		else if (hanode_switching_of(h) != SWITCHING_WORKS &&
		    (verified == NULL ||
			strcmp(verified->text, NOTICE_SWITCHED) != 0))
			printf(
			    "  the fence device of %s is identified, but has "
			    "not switched it yet:\n"
			    "    to test that, run xendeck fence verify %s\n",
			    h->name, h->name);
	}
}

static int
print_ha_status(struct session *s, const struct verb_call *call)
{
	uint32_t cluster = conf_ha_cluster(&s->conf),
		 self = conf_self(&s->conf);
	int rc = ha_status_print_guard(s, call);
	bool is_guarded = false;
	char text[NOTICE_TEXT];

	if (verb_call_flag(call, "--json"))
		return rc;
	for (uint32_t i = 0; i < s->conf.nclusters; i++)
		is_guarded |= has_guard(s, i);
	if (s->conf.sim.pair) {
		puts("In the demo, the console runs guard.");
	} else if (cluster == CONF_NO_CLUSTER && is_guarded) {
		puts("Guard runs on an admin machine, not on the hosts.");
	} else if (cluster == CONF_NO_CLUSTER &&
	    notice_ha(text, s->model, CONF_NO_CLUSTER) > HA_ARMED) {
		puts("To run guard on the hosts instead, see xendeck ha "
		     "enable.");
	} else if (cluster == CONF_NO_CLUSTER || self == CONF_NO_HOST) {
		puts("Guard does not run on the hosts; see xendeck ha enable.");
	} else if (hanode_runs_guard() && has_guard(s, cluster)) {
		printf("  guard runs on %s\n", s->conf.hosts[self].name);
		if (hanode_is_lone_pair(&s->conf))
			puts("  no third machine answers on the hosts' "
			     "network:\n"
			     "    a host that hangs needs xendeck failover "
			     "HOST");
	} else {
		if (hanode_runs_guard())
			printf("  guard on %s is starting or hangs; systemd "
			       "ends a hung one after 2 minutes\n",
			    s->conf.hosts[self].name);
		session_await(s, NEED_DEFS);
		known_recall_hosts(s);
		for (uint32_t i = 0; i < s->conf.nhosts; i++)
			if (s->conf.hosts[i].cluster == cluster)
				print_way_out(s, model_host(s->model, i));
	}
	if (self != CONF_NO_HOST)
		print_unverified(s, cluster);
	print_mains(s);
	if (!conf_notifies(&s->conf))
		puts("Alarms reach nobody. Run: xendeck notify add --mail "
		     "ADDRESS");
	return rc;
}

const struct verb verb_ha_status = {
	.name = "ha status",
	.also = ALSO("ha list"),
	.title = "Show whether HA is armed",
	.options = OPTIONS(OPTION_JSON),
	.help = "show whether VMs would restart if a host failed",
	.details = "As guard status, and also where guard runs or what keeps "
		   "it from starting. Exits with 6 if HA is not armed.",
	.callings = "ha, high availability, quorum, corosync",
	.examples = "ha status",
	.report = print_ha_status,
	.subjects = FOR_CLUSTER,
	.advises_upgrade = true,
};
