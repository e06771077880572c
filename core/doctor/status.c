/* A topic is ok only if all that it rests on is known. What was set up and does
 * not work is a problem; what was never set up is a hint. */
#include "core/doctor/status.h"

#include "core/base/format.h"
#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/base/words.h"
#include "core/config/confkey.h"
#include "core/ha/mains.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/model/pacemaker.h"
#include "core/model/wanted.h"
#include "core/monitor/conf_monitor.h"
#include "core/pools/marks.h"
#include "core/protect/health.h"
#include "core/protect/protection.h"
#include "core/protect/replicaduty.h"

const char *const status_topics[STATUS_TOPICS] = {
	[STATUS_HOSTS] = "hosts",
	[STATUS_VMS] = "vms",
	[STATUS_HA] = "ha",
	[STATUS_PROTECTION] = "protection",
	[STATUS_POOLS] = "pools",
	[STATUS_ALARMS] = "alarms",
	[STATUS_NOTIFY] = "notify",
};

enum { LINE_MAX_BYTES = 1024, NAMED = 4 };

/* --- Lines --- */

static void add(struct status *s, struct status_line line, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

static void
add(struct status *s, struct status_line line, const char *fmt, ...)
{
	char text[LINE_MAX_BYTES];

	FORMAT_ARGS(text, fmt);
	line.text = arena_strdup(&s->mem, text);
	line.next = line.next != NULL ? line.next : "";
	*X_APPEND(s->v, s->n, s->cap) = line;
	s->count[line.grade]++;
}

static struct status_line
line(enum status_topic topic, enum grade grade, size_t count, const char *next)
{
	return (struct status_line){ topic, grade, count, .next = next };
}

/* Whether the topic under way has a line already. */
static bool
has_line(const struct status *s, enum status_topic topic)
{
	return s->n > 0 && s->v[s->n - 1].topic == topic;
}

/* Things in the same state share a line, which names the first few. */
struct group {
	const char *names[NAMED];
	size_t n;
};

static void
join(struct group *g, const char *name)
{
	if (g->n < NAMED)
		g->names[g->n] = name;
	g->n++;
}

/* The command for the group's first member; NULL if it has none. */
static const char *
for_first(struct status *s, const char *command, const struct group *g,
    const char *rest)
{
	struct buf words = BUF_INIT(LINE_MAX_BYTES);
	const char *kept;

	if (g->n == 0)
		return NULL;
	buf_printf(&words, "%s ", command);
	quote_argv(&words, (const char *const[]){ g->names[0], NULL });
	buf_puts(&words, rest);
	kept = arena_strdup(&s->mem, words.p);
	buf_free(&words);
	return kept;
}

static void
add_group(struct status *s, enum status_topic topic, enum grade grade,
    const char *state, const struct group *g, const char *next)
{
	struct buf text = BUF_INIT(LINE_MAX_BYTES);
	size_t named = words_named(g->n);

	if (g->n == 0)
		return;
	buf_printf(&text, "%s: ", state);
	for (size_t i = 0; i < named; i++)
		buf_printf(&text, "%s%s", words_between(i, g->n), g->names[i]);
	if (named < g->n)
		buf_printf(&text, " and %zu more", g->n - named);
	add(s, line(topic, grade, g->n, next), "%s", text.p);
	buf_free(&text);
}

/* Adds a line if a source of the topic is missing. */
static void
note_doubts(struct status *s, enum status_topic topic)
{
	struct group silent = { .n = 0 };

	FOR_EACH_HOST (h, s->m)
		if (!conf_is_server(model_conf(s->m), h->id) &&
		    !model_has_fresh_defs(s->m, h->id) &&
		    !notice_host_is_down(s->m, h))
			join(&silent, h->name);
	add_group(s, topic, GRADE_UNKNOWN, "no current report from", &silent,
	    "doctor");
}

/* --- Hosts and VMs --- */

static void
judge_hosts(struct status *s)
{
	struct group awaited = { .n = 0 }, refused = awaited, silent = awaited,
		     off = awaited, resting = awaited;
	size_t n = model_nhosts(s->m);

	FOR_EACH_HOST (h, s->m) {
		if (host_rests(h) ||
		    (host_kept_empty(h) && h->health == HOST_LIVE))
			join(&resting, h->name);
		else if (h->health == HOST_WAITING)
			join(&awaited, h->name);
		else if (h->health == HOST_REFUSED)
			join(&refused, h->name);
		else if (h->health != HOST_LIVE)
			join(lost_host_is_off(s->m, h) ? &off : &silent,
			    h->name);
	}
	add_group(s, STATUS_HOSTS, GRADE_PROBLEM, "unreachable", &silent,
	    for_first(s, "info", &silent, ""));
	add_group(s, STATUS_HOSTS, GRADE_PROBLEM, "powered off", &off,
	    for_first(s, "fence", &off, " on"));
	add_group(s, STATUS_HOSTS, GRADE_PROBLEM, "cannot log in", &refused,
	    "doctor");
	add_group(s, STATUS_HOSTS, GRADE_UNKNOWN, "no answer yet", &awaited,
	    "doctor");
	add_group(s, STATUS_HOSTS, GRADE_HINT, "in maintenance", &resting,
	    for_first(s, "maintenance", &resting, " off"));
	if (!has_line(s, STATUS_HOSTS))
		add(s, line(STATUS_HOSTS, GRADE_OK, n, NULL),
		    "%zu of %zu reachable", n, n);
}

static bool
has_autostart(const struct vm *vm)
{
	return vm->conf != NULL && vm->conf->autostart == TRI_YES;
}

static bool
should_run(const struct model *m, const struct vm *vm)
{
	if (wanted_is_missing(m, vm))
		return true;
	return notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) == NULL &&
	    (vm->cut_off || has_autostart(vm));
}

static void
judge_vms(struct status *s)
{
	struct group twice = { .n = 0 }, lost = twice, crashed = twice,
		     down = twice, paused = twice, stranded = twice,
		     their_hosts = twice, frozen = twice;
	struct mirror mirror;
	size_t running = 0, stopped = 0;

	FOR_EACH_VM (vm, s->m) {
		if (vm->conflict == CONFLICT_UUID) {
			join(&twice, vm->name);
		} else if (vm->ncopies > 0 && model_vm_stale(s->m, vm)) {
			join(&stranded, vm->name);
			join(&their_hosts, model_host(s->m, vm->host)->name);
		} else if (lost_is(s->m, vm)) {
			join(&lost, vm->name);
		} else if (vm->state == VM_CRASHED) {
			join(&crashed, vm->name);
		} else if (vm->state == VM_PAUSED) {
			join(&paused, vm->name);
		} else if (mirror_of(&mirror, s->m, vm) == MIRROR_FROZEN) {
			join(&frozen, vm->name);
		} else if (vm_runs(vm)) {
			running++;
		} else if (should_run(s->m, vm)) {
			join(&down, vm->name);
		} else {
			stopped++;
		}
	}
	for (size_t i = 0; lost_stand_in(s->m, i) != NULL; i++)
		join(&lost, lost_stand_in(s->m, i)->name);
	add_group(s, STATUS_VMS, GRADE_PROBLEM, "RUNNING TWICE", &twice,
	    "alarms");
	add_group(s, STATUS_VMS, GRADE_PROBLEM, "on an unreachable host",
	    &stranded, for_first(s, "failover", &their_hosts, ""));
	add_group(s, STATUS_VMS, GRADE_PROBLEM, "lost with their host", &lost,
	    "alarms");
	add_group(s, STATUS_VMS, GRADE_PROBLEM, "stalled on a frozen disk",
	    &frozen, "alarms");
	add_group(s, STATUS_VMS, GRADE_PROBLEM, "crashed", &crashed,
	    for_first(s, "console", &crashed, ""));
	add_group(s, STATUS_VMS, GRADE_PROBLEM, "down, but should run", &down,
	    for_first(s, "start", &down, ""));
	add_group(s, STATUS_VMS, GRADE_HINT, "paused", &paused,
	    for_first(s, "unpause", &paused, ""));
	if (stranded.n == 0)
		note_doubts(s, STATUS_VMS);
	if (!has_line(s, STATUS_VMS) && s->has_journal)
		add(s, line(STATUS_VMS, GRADE_OK, running, NULL),
		    "%zu running, %zu stopped", running, stopped);
}

/* --- HA and protection --- */

static bool
can_fail_over(const struct conf *conf, uint32_t cluster)
{
	size_t hosts = 0;

	for (size_t i = 0; i < conf->nhosts; i++)
		hosts += conf->hosts[i].cluster == cluster;
	return hosts > 1 && conf->clusters[cluster].role == ROLE_XEN;
}

static bool
has_pacemaker_fault(const struct model *m, uint32_t host)
{
	for (struct health_row r = { NULL };
	     health_next(&r, m, host, HEALTH_OF_PACEMAKER);)
		if (r.level != NOTE_INFO)
			return true;
	return false;
}

static void
judge_pacemaker(struct status *s, uint32_t cluster, const char *name)
{
	uint32_t via = pacemaker_host(s->m, cluster);

	if (via == MODEL_NONE)
		add(s, line(STATUS_HA, GRADE_UNKNOWN, 1, "pacemaker status"),
		    "%s: Pacemaker does not answer", name);
	else if (has_pacemaker_fault(s->m, via))
		add(s, line(STATUS_HA, GRADE_PROBLEM, 1, "pacemaker status"),
		    "%s: Pacemaker reports a fault", name);
	else
		add(s, line(STATUS_HA, GRADE_OK, 1, NULL),
		    "%s: Pacemaker fails over", name);
}

/* With HA, a missing guard has its own line. */
static void
judge_autostart(struct status *s)
{
	struct group vms = { .n = 0 };

	FOR_EACH_VM (vm, s->m)
		if (has_autostart(vm) &&
		    !pacemaker_is_declared(s->m, vm->cluster) &&
		    notice_unarmed(s->m, vm->cluster) == NULL &&
		    notice_find(s->m, NOTICE_GUARD, vm->cluster, "") == NULL)
			join(&vms, vm->name);
	add_group(s, STATUS_HA, GRADE_PROBLEM,
	    "no guard acts, so nothing would autostart", &vms, "guard --help");
}

static void
judge_mains(struct status *s)
{
	const struct conf *conf = model_conf(s->m);
	struct group hosts = { .n = 0 };

	FOR_EACH_HOST (h, s->m)
		if (conf->clusters[h->cluster].on_host_down == ON_AUTO &&
		    mains_loss_needs_operator(&conf->hosts[h->id]))
			join(&hosts, h->name);
	add_group(s, STATUS_HA, GRADE_HINT,
	    "no PDU, so failover is manual after a power loss of", &hosts,
	    "fence add --help");
}

static void
judge_ha(struct status *s)
{
	const struct conf *conf = model_conf(s->m);
	struct group armed = { .n = 0 }, manual = armed;

	for (uint32_t i = 0; i < conf->nclusters; i++) {
		const char *name = conf->clusters[i].name;
		char text[NOTICE_TEXT];
		enum ha_state state = notice_ha(text, s->m, i);

		if (state > HA_ARMED)
			add(s,
			    line(STATUS_HA, GRADE_PROBLEM, 1,
				state == HA_HOLD ? "ha resume" : "ha status"),
			    "%s: %s", name, text);
		else if (state == HA_ARMED)
			join(&armed, name);
		else if (conf->clusters[i].ha == HA_BY_PACEMAKER)
			judge_pacemaker(s, i, name);
		else if (can_fail_over(conf, i))
			join(&manual, name);
	}
	if (s->has_old_ha)
		add(s, line(STATUS_HA, GRADE_PROBLEM, 1, "ha enable"),
		    "an older xendeck set HA up, so it needs an upgrade");
	judge_autostart(s);
	judge_mains(s);
	add_group(s, STATUS_HA, GRADE_HINT, "failover is manual", &manual,
	    "ha enable");
	add_group(s, STATUS_HA, GRADE_OK, "armed", &armed, NULL);
	if (!has_line(s, STATUS_HA))
		add(s, line(STATUS_HA, GRADE_SKIPPED, 0, NULL),
		    "failover needs a second host");
}

static enum grade
grade_protection(const struct model *m, const struct vm *vm)
{
	struct vm_verdict v;

	verdict_of(&v, m, vm);
	if (verdict_worst(&v)->level == GAP_IS_PROBLEM)
		return GRADE_PROBLEM;
	return verdict_worst(&v)->kind != GAP_NONE ? GRADE_HINT : GRADE_OK;
}

static void
judge_protection(struct status *s)
{
	struct group vms[GRADE_COUNT] = { { .n = 0 } };
	size_t good;

	FOR_EACH_VM (vm, s->m)
		if (vm->defined || vm->ncopies > 0)
			join(&vms[grade_protection(s->m, vm)], vm->name);
	add_group(s, STATUS_PROTECTION, GRADE_PROBLEM, "not protected now",
	    &vms[GRADE_PROBLEM], "protection --gaps");
	add_group(s, STATUS_PROTECTION, GRADE_HINT, "not fully set up",
	    &vms[GRADE_HINT], "protection --gaps");
	if (!has_line(s, STATUS_PROTECTION))
		note_doubts(s, STATUS_PROTECTION);
	good = vms[GRADE_OK].n;
	if (!has_line(s, STATUS_PROTECTION))
		add(s, line(STATUS_PROTECTION, GRADE_OK, good, NULL),
		    "%zu of %zu VMs protected", good, good);
}

/* --- Pools --- */

static int
used_percent(const struct pool *p)
{
	return p->size_kb > p->free_kb && p->free_kb >= 0 ?
	    (int)(100.0 * (double)(p->size_kb - p->free_kb) /
		(double)p->size_kb) :
	    0;
}

/* A full volume group stops no VM, and that of a thin pool is full by design.
 */
static void
judge_space(struct status *s, const struct inventory *inv)
{
	const struct pool *fullest = NULL;
	size_t n = 0;

	for (size_t i = 0; i < inv->npools; i++) {
		const struct pool *p = &inv->pools[i];

		if (!pool_is_first(s->m, p) || pool_is_mirror(p))
			continue;
		n++;
		if (!p->kind->sparse)
			continue;
		if (fullest == NULL || used_percent(p) > used_percent(fullest))
			fullest = p;
		if (marks_room_kb(p) <= 0)
			add(s,
			    line(STATUS_POOLS, GRADE_PROBLEM, 1, "volume list"),
			    "%s on %s is %d %% full%s", p->name,
			    model_host(s->m, p->host)->name, used_percent(p),
			    pool_lacks_metadata(p) ?
				", and short of metadata space" :
				"");
	}
	if (has_line(s, STATUS_POOLS))
		return;
	if (n == 0)
		add(s, line(STATUS_POOLS, GRADE_SKIPPED, 0, NULL),
		    "no host has a pool");
	else if (fullest == NULL)
		add(s, line(STATUS_POOLS, GRADE_OK, n, NULL),
		    "the space of every volume is reserved");
	else
		add(s, line(STATUS_POOLS, GRADE_OK, n, NULL),
		    "at most %d %% full (%s on %s)", used_percent(fullest),
		    fullest->name, model_host(s->m, fullest->host)->name);
}

static void
judge_pools(struct status *s)
{
	const struct inventory *inv = inventory_of(s->m);
	struct group unlisted = { .n = 0 };

	FOR_EACH_HOST (h, s->m)
		if (!notice_host_is_down(s->m, h) &&
		    (!inv->known || h->health != HOST_LIVE ||
			inv->host_error[h->id] != NULL))
			join(&unlisted, h->name);
	add_group(s, STATUS_POOLS, GRADE_UNKNOWN, "no listing from", &unlisted,
	    "volume list");
	judge_space(s, inv);
}

/* --- Alarms --- */

static void
judge_alarms(struct status *s)
{
	const struct alarm *v[NAMED];
	size_t active, shown;
	char text[LINE_MAX_BYTES];

	if (s->alarms == NULL)
		return;
	active = alarms_count(s->alarms).active;
	shown = alarms_list(s->alarms, v, words_named(active));
	for (size_t i = 0; i < shown; i++) {
		alarm_sentence(v[i], text, sizeof text);
		add(s, line(STATUS_ALARMS, GRADE_PROBLEM, 1, "alarms"), "%s",
		    text);
	}
	if (active > shown)
		add(s,
		    line(STATUS_ALARMS, GRADE_PROBLEM, active - shown,
			"alarms"),
		    "%zu more", active - shown);
	if (active == 0)
		note_doubts(s, STATUS_ALARMS);
	if (!has_line(s, STATUS_ALARMS) && s->has_journal)
		add(s, line(STATUS_ALARMS, GRADE_OK, 0, NULL), "none");
}

/* NULL if it reaches nobody who is away. A webhook's URL is a secret. */
static const char *
receiver_of(const struct conf_reaction *r)
{
	if (r->type == REACT_MAIL)
		return r->to;
	if (r->type == REACT_WEBHOOK)
		return "a webhook";
	return r->type == REACT_SCRIPT ? "a script" : NULL;
}

static bool
gets_all_alarms(const struct conf *conf, uint32_t cluster)
{
	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];

		if (receiver_of(r) != NULL &&
		    conf_about(conf, r->cluster, cluster) &&
		    conf_monitor_is_unfiltered(r))
			return true;
	}
	return false;
}

static void
judge_notify(struct status *s)
{
	static const char add_receiver[] = "notify add --mail ADDRESS";
	const struct conf *conf = model_conf(s->m);
	const char *trouble = services_of(s->m)->guard_trouble;
	struct group receivers = { .n = 0 }, unguarded = receivers;
	bool all = true;

	for (size_t i = 0; i < conf->nreactions; i++)
		if (receiver_of(&conf->reactions[i]) != NULL)
			join(&receivers, receiver_of(&conf->reactions[i]));
	for (uint32_t i = 0; i < conf->nclusters; i++) {
		all &= gets_all_alarms(conf, i);
		if (conf->clusters[i].role == ROLE_XEN &&
		    notice_find(s->m, NOTICE_GUARD, i, "") == NULL)
			join(&unguarded, conf->clusters[i].name);
	}
	if (receivers.n == 0)
		add(s, line(STATUS_NOTIFY, GRADE_HINT, 0, add_receiver),
		    "alarms reach nobody");
	else if (trouble != NULL)
		add(s, line(STATUS_NOTIFY, GRADE_PROBLEM, 1, "notify --test"),
		    "guard reports: %s", trouble);
	else if (unguarded.n > 0 && !s->is_monitored)
		add_group(s, STATUS_NOTIFY, GRADE_UNKNOWN,
		    "alarms may reach nobody, as no guard acts for", &unguarded,
		    "ha status");
	else if (!all)
		add_group(s, STATUS_NOTIFY, GRADE_HINT,
		    "only some alarms go to", &receivers, add_receiver);
	else
		add_group(s, STATUS_NOTIFY, GRADE_OK, "alarms go to",
		    &receivers, NULL);
}

/* --- All --- */

void
status_judge(struct status *s)
{
	static const struct {
		void (*judge)(struct status *s);
		bool needs_journal;
	} topics[STATUS_TOPICS] = {
		[STATUS_HOSTS] = { judge_hosts, false },
		[STATUS_VMS] = { judge_vms, false },
		[STATUS_HA] = { judge_ha, true },
		[STATUS_PROTECTION] = { judge_protection, true },
		[STATUS_POOLS] = { judge_pools, false },
		[STATUS_ALARMS] = { judge_alarms, false },
		[STATUS_NOTIFY] = { judge_notify, false },
	};

	for (enum status_topic t = 0; t < STATUS_TOPICS; t++) {
		if (s->has_journal || !topics[t].needs_journal)
			topics[t].judge(s);
		if (!has_line(s, t))
			add(s, line(t, GRADE_UNKNOWN, 0, "history"),
			    "the journal is not available");
	}
}

void
status_free(struct status *s)
{
	x_free(s->v);
	arena_free(&s->mem);
}
