/* Decides which NICs are filtered, and prepares the hosts for them. */
#include "core/actions/nicfilter.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confnet.h"
#include "core/model/bridge.h"
#include "core/model/hostneeds.h"
#include "core/validate/conf_fence.h"
#include "core/xen/defread.h"
#include "core/xen/needs.h"
#include "core/xen/vifspec.h"

/* --- Definitions --- */

#define SCRIPTS "/etc/xen/scripts/"

/* The filter runs the script in Xen's folder. The rules for routed guests know
 * only IPv4. */
static bool
is_possible(const char *spec, const struct obs_nic *nic, const struct model *m,
    uint32_t host)
{
	const char *script = bridge_script(m, host, nic);
	char value[OBS_TEXT_MAX + 1];

	if (strchr(script, '/') != NULL &&
	    !str_same(str_after(script, SCRIPTS), str_base_name(script)))
		return false;
	if (vifspec_get(value, spec, "backend") &&
	    !globs_match("0 Domain-0", value))
		return false;
	if (bridge_type(m, host, nic) != NETWORK_BRIDGE &&
	    vifspec_get(value, spec, "ip") && strchr(value, ':') != NULL)
		return false;
	return vifspec_is_known_script(script);
}

/* Open vSwitch has a form of its own for that: BRIDGE:TAG:TAG. */
static bool
is_trunk(const struct obs_nic *nic, const char *script)
{
	return str_same(vifspec_suffix(script), VIFSPEC_TRUNK) ||
	    (nic->bridge != NULL && strchr(nic->bridge, ':') != NULL);
}

enum nicfilter_state
nicfilter_state(const char *spec, const struct model *m, uint32_t host)
{
	enum nicfilter_state state = NICFILTER_MISSING;
	struct obs_nic nic = { .mac = NULL };
	struct arena a = { NULL };

	def_read_nic(&nic, &a, spec);
	if (!is_possible(spec, &nic, m, host))
		state = NICFILTER_IMPOSSIBLE;
	else if (vifspec_is_filtered(bridge_script(m, host, &nic)))
		state = NICFILTER_ON;
	else if (is_trunk(&nic, bridge_script(m, host, &nic)))
		state = NICFILTER_TRUNK;
	arena_free(&a);
	return state;
}

void
nicfilter_set(struct buf *spec, bool on, const struct model *m, uint32_t host)
{
	char given[OBS_TEXT_MAX + 1], plain[OBS_TEXT_MAX + 1];
	struct buf new = BUF_INIT(BUF_UNLIMITED);
	struct obs_nic nic = { .mac = NULL };

	if (vifspec_get(given, spec->p, "script"))
		nic.script = given;
	vifspec_plain_script(plain, bridge_script(m, host, &nic));
	vifspec_put_others(&new, spec->p, (const char *[]){ "script", NULL });
	buf_printf(&new, "%sscript=%s%s", new.len > 0 ? "," : "", plain,
	    on ? VIFSPEC_FILTERED : VIFSPEC_TRUNK);
	buf_free(spec);
	*spec = new;
}

bool
nicfilter_add(struct buf *spec, const struct model *m, uint32_t host)
{
	if (nicfilter_state(spec->p, m, host) != NICFILTER_MISSING)
		return false;
	nicfilter_set(spec, true, m, host);
	return true;
}

/* Whether it has the filter of a routed or NAT guest. */
static bool
forwards(const struct obs_nic *nic)
{
	return nic->script != NULL &&
	    globs_match("vif-nat" VIFSPEC_FILTERED
			" vif-route" VIFSPEC_FILTERED,
		str_base_name(nic->script));
}

bool
nicfilter_is_forwarding(const struct model *m, uint32_t host)
{
	const struct defs *defs = model_defs(m, host);

	for (size_t i = 0; defs != NULL && i < defs->n; i++)
		for (size_t k = 0; k < defs->v[i]->nnics; k++)
			if (forwards(&defs->v[i]->nics[k]))
				return true;
	return false;
}

/* --- What routed and NAT guests must not reach --- */

/* A plug's address may end in a port. */
static void
add_name(struct buf *out, const char *name)
{
	char plain[GLOBS_WORD];

	if (name == NULL)
		return;
	snprintf(plain, sizeof plain, "%.*s", (int)strcspn(name, ":"), name);
	if (globs_match("[A-Za-z0-9]*", plain) &&
	    !globs_match("*[!A-Za-z0-9._-]*", plain))
		buf_printf(out, "%s ", plain);
}

/* Appends the names and addresses of all hosts and fence devices. */
static void
put_kept_apart(struct buf *out, const struct conf *conf)
{
	char word[GLOBS_WORD];

	for (size_t i = 0; i < conf->nhosts; i++) {
		const struct conf_host *h = &conf->hosts[i];

		add_name(out, h->address != NULL ? h->address : h->name);
		add_name(out, h->migration_address);
		for (size_t k = 0; k < h->nfences; k++)
			add_name(out,
			    conf_fence_option(word, &h->fences[k],
				CONF_FENCE_ADDRESS));
	}
}

/* Appends the ranges whose guests may reach those. */
static void
put_allowed(struct buf *out, const struct conf *conf)
{
	char first[CONFNET_TEXT], last[CONFNET_TEXT];
	struct confnet_span s;

	for (size_t i = 0; i < conf->nnetworks; i++)
		if (conf->networks[i].reach_hosts &&
		    confnet_range(&s, &conf->networks[i]))
			buf_printf(out, "%s-%s ", confnet_text(first, s.first),
			    confnet_text(last, s.last));
}

const char *
nicfilter_stamp(char out[NICFILTER_STAMP], const struct conf *conf)
{
	struct buf words = BUF_INIT(BUF_UNLIMITED);
	uint64_t hash;

	put_kept_apart(&words, conf);
	put_allowed(&words, conf);
	hash = hash_more(HASH_START, words.p, words.len);
	buf_free(&words);
	snprintf(out, NICFILTER_STAMP,
	    SCRIPTS "xendeck-filter.%016" PRIx64 ".stamp", hash);
	return out;
}

/* --- Hosts --- */

#define BRIDGE_FILTER SCRIPTS "vif-bridge" VIFSPEC_FILTERED

static bool
is_peer(const struct host *h, uint32_t cluster, const struct model *m)
{
	return h->cluster == cluster && h->health == HOST_LIVE &&
	    !conf_is_server(model_conf(m), h->id);
}

/* The step fails unless the host then has the script `needed`. With `rules`, it
 * writes those for routed and NAT guests, by these settings. */
static void
add_step(struct task *t, uint32_t host, const char *needed,
    const struct conf *rules, const struct model *m)
{
	struct task_step *s = task_step(t, TASK_PREPARE, TASKSTEP_FILTER_SETUP,
	    "install the filter for NICs");
	struct buf apart = BUF_INIT(BUF_UNLIMITED),
		   allowed = BUF_INIT(BUF_UNLIMITED);
	char stamp[NICFILTER_STAMP];

	s->host = host;
	STEP_PUT(&s->args, .path = needed);
	if (rules == NULL)
		return;
	put_kept_apart(&apart, rules);
	put_allowed(&allowed, rules);
	STEP_PUT(&s->args, .server.kept_apart = apart.p,
	    .server.allowed = allowed.p,
	    .server.stamp = nicfilter_stamp(stamp, rules));
	FOR_EACH_HOST (h, m)
		if (h->id == host || is_peer(h, t->cluster, m))
			STEP_PUT(&s->args, .peers = ONE_TEXT(h->name));
	buf_free(&allowed);
	buf_free(&apart);
}

void
nicfilter_prepare_host(struct task *t, uint32_t host, bool forwarding,
    const struct model *m)
{
	add_step(t, host, BRIDGE_FILTER, forwarding ? model_conf(m) : NULL, m);
}

/* The title is left to the plan's main task. */
static void
add_task(struct plan *p, struct task *t)
{
	const bool titled = p->title != NULL;

	if (t->n > 0)
		task_add(p, t, "prepare the hosts to filter NICs");
	else
		task_free(t);
	if (!titled)
		x_replace(&p->title, NULL);
}

/* Each of these takes more from a host than the one before it. */
enum demand { DEMAND_NONE, DEMAND_TRUNK, DEMAND_BRIDGE, DEMAND_RULES };

static enum demand
demand_of(const struct obs_nic *nic)
{
	if (forwards(nic))
		return DEMAND_RULES;
	if (vifspec_is_filtered(nic->script))
		return DEMAND_BRIDGE;
	return vifspec_is_wrapper(nic->script) ? DEMAND_TRUNK : DEMAND_NONE;
}

/* Puts the most demanding script that the host may lack into `path`. With
 * `renews`, rules count as lacking. */
static enum demand
find_lacking(char path[DISK_PATH_MAX], const struct obs_nic *nics, size_t n,
    bool renews, const struct model *m, uint32_t host)
{
	enum demand most = DEMAND_NONE;
	char own[DISK_PATH_MAX];

	for (size_t i = 0; i < n; i++)
		if (demand_of(&nics[i]) > most &&
		    needs_script(own, nics[i].script) &&
		    ((renews && forwards(&nics[i])) ||
			!hostneeds_has(m, host, own))) {
			most = demand_of(&nics[i]);
			memcpy(path, own, sizeof own);
		}
	return most;
}

void
nicfilter_prepare_start(struct plan *p, const struct obs_nic *nics, size_t n,
    const struct model *m, uint32_t host)
{
	char path[DISK_PATH_MAX];
	const enum demand lacking = find_lacking(path, nics, n, false, m, host);
	struct task t;

	if (lacking == DEMAND_NONE)
		return;
	task_init(&t, p, model_conf(m), host);
	add_step(&t, host, path, lacking == DEMAND_RULES ? model_conf(m) : NULL,
	    m);
	STEP_PUT(&t.args, .part = NICFILTER_IF_MISSING);
	add_task(p, &t);
}

/* A peer need not be able to forward. */
static void
prepare_cluster(struct plan *p, const struct obs_nic *nics, size_t n,
    bool renews, const struct model *m, uint32_t host)
{
	char path[DISK_PATH_MAX];
	enum demand lacking;
	struct task t;

	task_init(&t, p, model_conf(m), host);
	FOR_EACH_HOST (h, m) {
		if (!is_peer(h, t.cluster, m))
			continue;
		lacking = find_lacking(path, nics, n, renews, m, h->id);
		if (lacking == DEMAND_RULES)
			add_step(&t, h->id,
			    h->id == host ? path : BRIDGE_FILTER, model_conf(m),
			    m);
		else if (lacking != DEMAND_NONE)
			add_step(&t, h->id, path, NULL, m);
	}
	add_task(p, &t);
}

/* A host's addresses may have changed, so the rules are always written. */
void
nicfilter_prepare_cluster(struct plan *p, const struct obs_nic *nics, size_t n,
    const struct model *m, uint32_t host)
{
	prepare_cluster(p, nics, n, true, m, host);
}

void
nicfilter_prepare_return(struct plan *p, const struct obs_nic *nics, size_t n,
    const struct model *m, uint32_t host)
{
	prepare_cluster(p, nics, n, false, m, host);
}

static void
renew_cluster(struct plan *p, const struct host *first, const struct conf *next,
    const struct model *m)
{
	struct task t;

	task_init(&t, p, model_conf(m), first->id);
	FOR_EACH_HOST (h, m)
		if (is_peer(h, first->cluster, m) &&
		    conf_find_host(next, h->name) != CONF_NO_HOST)
			add_step(&t, h->id, BRIDGE_FILTER, next, m);
	add_task(p, &t);
}

void
nicfilter_renew(struct plan *p, const struct conf *next, const struct model *m)
{
	const struct conf *conf = model_conf(m);

	for (uint32_t c = 0; c < conf->nclusters; c++)
		FOR_EACH_HOST (h, m)
			if (is_peer(h, c, m) && !conf->clusters[c].read_only &&
			    nicfilter_is_forwarding(m, h->id)) {
				renew_cluster(p, h, next, m);
				break;
			}
}

void
nicfilter_follow(struct plan *p, const struct conf *next, const struct model *m)
{
	char was[NICFILTER_STAMP], now[NICFILTER_STAMP];

	if (!str_same(nicfilter_stamp(was, model_conf(m)),
		nicfilter_stamp(now, next)))
		nicfilter_renew(p, next, m);
}
