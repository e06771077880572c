/* See memory.h. */
#include "tui/session/memory.h"

#include <stdio.h>
#include <string.h>

#include "backends/journal/journal.h"
#include "backends/os/clock.h"
#include "core/commands/taskstep.h"
#include "core/base/mem.h"
#include "core/commands/request.h"
#include "core/model/notice.h"
#include "tui/term/loop.h"

/* --- Definitions ------------------------------------------------------------------ */

/* A dead host cannot be asked for them. */
static void
note_defs(struct memory *m, uint32_t host, const struct defs *defs)
{
	const struct conf_host *h = &m->s->conf.hosts[host];
	struct journal_definition d = {
		.cluster = m->s->conf.clusters[h->cluster].name,
		.host = h->name,
		.seen_ms = loop_wall_ms(),
	};
	char uuid[UUID_STR];

	for (size_t i = 0; defs != NULL && i < defs->n; i++) {
		const struct def *def = defs->v[i];

		uuid_format(uuid, &def->uuid);
		d.path = def->path;
		d.name = def->name;
		d.uuid = uuid_is_nil(&def->uuid) ? NULL : uuid;
		d.text = def->text;
		d.mtime_s = defs->mtime_s[i];
		journal_note_definition(m->journal, &d);
	}
	if (defs == NULL || defs->setup.text == NULL)
		return;
	d.path = HOSTSETUP_PATH;
	d.name = "";
	d.uuid = NULL;
	d.text = defs->setup.text;
	d.mtime_s = -1;
	journal_note_definition(m->journal, &d);
}

/* Files that are not there any more; of a host that could not read all of them
 * nobody knows. */
static void
note_missing(struct memory *m, uint32_t host, const struct defs *was,
    const struct defs *now)
{
	const struct conf_host *h = &m->s->conf.hosts[host];
	struct journal_definition d = {
		.cluster = m->s->conf.clusters[h->cluster].name,
		.host = h->name,
		.mtime_s = -1,
		.seen_ms = loop_wall_ms(),
	};

	for (size_t i = 0; was != NULL && now->note == NULL && i < was->n;
	    i++) {
		if (defs_at_path(now, was->v[i]->path) != NULL)
			continue;
		d.path = was->v[i]->path;
		d.name = was->v[i]->name;
		journal_note_definition(m->journal, &d);
	}
}

/* Once for each host, for the files that have vanished between two sessions. */
static void
note_listing(struct memory *m, uint32_t host, const struct defs *defs)
{
	const struct conf_host *h = &m->s->conf.hosts[host];
	struct buf paths = BUF_INIT(BUF_UNLIMITED);

	if (m->is_listed[host] || defs == NULL || defs->note != NULL)
		return;
	m->is_listed[host] = true;
	buf_puts(&paths, "\n");
	for (size_t i = 0; i < defs->n; i++)
		buf_printf(&paths, "%s\n", defs->v[i]->path);
	journal_note_listing(m->journal, m->s->conf.clusters[h->cluster].name,
	    h->name, paths.p, loop_wall_ms());
	buf_free(&paths);
}

/* Outside the sandbox, simulated hosts begin anew each time. */
static bool
has_past(const struct conf *conf, uint32_t host)
{
	return clock_stores_reports() &&
	    (conf->sim.sandbox || conf->hosts[host].transport != TRANSPORT_SIM);
}

void
memory_take(struct memory *m, const struct event *e)
{
	if (!m->hosts || e->host >= m->s->conf.nhosts)
		return;
	if (e->type == EVENT_OBS && has_past(&m->s->conf, e->host))
		journal_note_heard(m->journal, e->host, e->u.obs, e->wall_ms);
	if (e->type != EVENT_DEFS)
		return;
	note_defs(m, e->host, e->u.defs);
	note_missing(m, e->host, model_defs(m->s->model, e->host), e->u.defs);
	note_listing(m, e->host, e->u.defs);
}

static void
note_file(struct memory *m, uint32_t host, const char *path, const char *text)
{
	const struct def_file file = { path, text, strlen(text), -1 };
	const struct defs *defs;

	if (!m->hosts)
		return;
	defs = defs_read(NULL, &file, 1, NULL);
	note_defs(m, host, defs);
	defs_unref(defs);
}

void
memory_written(struct memory *m, const struct request *r)
{
	enum taskstep_id id = taskstep_of(r)->id;
	struct arena mem = { NULL };
	struct move_args a;

	/* A failover would else look for the VM under its old name. */
	if (r->op == REQ_RENAME)
		memory_keep_report(m, r->host);
	if (r->op == REQ_DEF_WRITE)
		note_file(m, r->host, r->arg, r->body);
	if (id != TASKSTEP_MIRROR_SWITCH && id != TASKSTEP_MIRROR_END)
		return;
	a = stepcodec_read(&mem, r->body).move;
	note_file(m, r->host, a.def_path, a.def_text);
	arena_free(&mem);
}

/* --- A host that is about to die -------------------------------------------------- */

static struct obs_dom
dom_of(struct arena *a, const struct vm *vm, const struct vm_copy *c)
{
	static const char *const suffixes[] = { [COPY_PLAIN] = "",
		[COPY_INCOMING] = "--incoming",
		[COPY_MIGRATEDAWAY] = "--migratedaway" };
	char name[OBS_NAME_MAX + sizeof "--migratedaway"];
	struct obs_dom d;

	obs_dom_init(&d);
	if (c->name != NULL) {
		snprintf(name, sizeof name, "%s%s", c->name, suffixes[c->role]);
		d.name = arena_strdup(a, name);
	}
	d.domid = c->domid;
	d.uuid = vm->uuid;
	d.type = c->type;
	d.flags = c->flags;
	d.reason = c->reason;
	d.vcpus = c->vcpus;
	d.vcpus_max = c->vcpus_max;
	d.mem_kb = c->mem_kb;
	d.maxmem_kb = c->maxmem_kb;
	d.start_s = c->start_s;
	d.cpu_ns = c->cpu_ns;
	d.nics = vm->detail.nics;
	d.nnics = vm->detail.nnics;
	d.disks = vm->detail.disks;
	d.ndisks = vm->detail.ndisks;
	return d;
}

/* From the model, as the last observation may be older than this journal link.
 * False, with nothing to free, if this session has had none that is kept. */
static bool
report_of(struct obs *o, const struct session *s, uint32_t host)
{
	const struct host *h = model_host(s->model, host);

	if (!h->seen || h->recalled || !has_past(&s->conf, host))
		return false;
	obs_init(o);
	o->wall_ms = h->clock_ms;
	o->t_ns = h->t_ns;
	o->host = h->facts;
	o->doms = arena_array(&o->mem, h->ncopies + 1, sizeof *o->doms);
	o->doms[o->ndoms++] = h->dom0;
	FOR_EACH_VM (vm, s->model)
		for (size_t i = 0; i < vm->ncopies; i++)
			if (vm->copies[i].host == host && o->ndoms <= h->ncopies)
				o->doms[o->ndoms++] = dom_of(&o->mem, vm,
				    &vm->copies[i]);
	obs_normalise(o);
	return true;
}

void
memory_keep_report(struct memory *m, uint32_t host)
{
	const struct host *h = model_host(m->s->model, host);
	struct obs o;

	if (!m->hosts || !report_of(&o, m->s, host))
		return;
	m->is_final[host] = lastreport_is_final(m->s->model, h);
	journal_put_heard(m->journal, host, &o, h->last_wall_ms, m->is_final[host]);
	obs_free(&o);
}

/* Tells later sessions which hosts this one has watched to their end. */
static void
mark_final_reports(struct memory *m)
{
	FOR_EACH_HOST (h, m->s->model)
		if (!lastreport_is_final(m->s->model, h))
			m->is_final[h->id] = false;
		else if (!m->is_final[h->id])
			memory_keep_report(m, h->id);
}

/* --- Hosts that died before ------------------------------------------------------- */

/* Once all of the cluster have answered or cannot be reached: what runs elsewhere by
 * now is to be known first. */
static bool
is_dead_before(const struct model *m, const struct host *host)
{
	bool all = !host->seen && host->health == HOST_DOWN;

	for (uint32_t i = 0; all && i < model_nhosts(m); i++) {
		const struct host *h = model_host(m, i);

		all = h->cluster != host->cluster || h->seen ||
		    h->health == HOST_DOWN || h->health == HOST_REFUSED;
	}
	return all;
}

void
memory_turn(struct memory *m)
{
	const struct model *model = m->s->model;

	if (!m->hosts || m->looked == model_generation(model))
		return;
	m->looked = model_generation(model);
	mark_final_reports(m);
	for (uint32_t i = 0; i < model_nhosts(model); i++) {
		if (m->asked[i] || !is_dead_before(model, model_host(model, i)))
			continue;
		m->asked[i] = true;
		journal_ask_heard(m->journal, i);
	}
}

/* --- Hosts that are back ---------------------------------------------------------- */

enum { WRITE_MS = 3000 };

struct writer {
	const struct conf *conf;
	struct journal *journal;
};

static void
mark_found(void *found, const struct notice *n)
{
	*(bool *)found |= n->kind == NOTICE_DOWN;
}

static void
ignore_result(void *arg, uint64_t seq, const char *error)
{
	(void)arg;
	(void)seq;
	(void)error;
}

static void
write_notice(void *arg, const struct notice *n)
{
	const struct writer *w = arg;
	char key[NOTICE_KEY];

	notice_key(key, w->conf, n);
	journal_acknowledge(w->journal, key, n->until_ms, n->text);
}

/* A session with jobs ends those proofs at once. One that only reports must do it too,
 * or an old proof would count again when its host next becomes unreachable. */
static void
end_proofs(struct session *s)
{
	const struct journal_sink sink = { .written = ignore_result };
	struct writer w = { &s->conf, NULL };
	bool found = false;

	notice_review_down(s->model,
	    &(struct notice_sink){ mark_found, &found });
	if (!found)
		return;
	/* The host may have been proven off again meanwhile. */
	wiring_maintenance(&s->conf, s->model, NULL);
	if ((w.journal = journal_open(&s->conf, NULL, "", &sink, NULL)) == NULL)
		return;
	notice_review_down(s->model, &(struct notice_sink){ write_notice, &w });
	journal_close(w.journal, WRITE_MS);
}

/* --- Reports of a command without jobs --------------------------------------------- */

struct comparison {
	struct obs now;
	int64_t wall_ms;
	bool is_stored;
};

static void
compare(void *arg, const struct lastreport *stored)
{
	struct comparison *c = arg;

	c->is_stored = journal_heard_is_current(stored, &c->now, c->wall_ms);
}

static bool
has_news(const struct session *s, const char *journal, const struct host *h)
{
	struct comparison c = { .wall_ms = h->last_wall_ms };

	if (h->health != HOST_LIVE || !report_of(&c.now, s, h->id))
		return false;
	journal_read_heard(journal, s->conf.clusters[h->cluster].name, h->name,
	    compare, &c, NULL);
	obs_free(&c.now);
	return !c.is_stored;
}

static void
store_reports(struct session *s)
{
	const struct journal_sink sink = { .written = ignore_result };
	char *path = s->conf.read_only ? NULL : wiring_journal_path(&s->conf, NULL);
	struct journal *journal;
	bool has_any = false;
	struct memory m;

	FOR_EACH_HOST (h, s->model)
		has_any = has_any || (path != NULL && has_news(s, path, h));
	x_free(path);
	if (!has_any || (journal = journal_open(&s->conf, NULL, "", &sink, NULL)) == NULL)
		return;
	memory_begin(&m, s, journal, true);
	FOR_EACH_HOST (h, s->model)
		if (h->health == HOST_LIVE)
			memory_keep_report(&m, h->id);
	memory_end(&m);
	journal_close(journal, WRITE_MS);
}

void
memory_note_returns(struct session *s)
{
	end_proofs(s);
	store_reports(s);
}

/* --- Beginning and end -------------------------------------------------------------- */

void
memory_begin(struct memory *m, struct session *s, struct journal *journal,
    bool hosts)
{
	*m = (struct memory){ .s = s, .journal = journal, .hosts = hosts,
		.asked = x_calloc(s->conf.nhosts + 1, sizeof *m->asked),
		.is_final = x_calloc(s->conf.nhosts + 1, sizeof *m->is_final),
		.is_listed = x_calloc(s->conf.nhosts + 1, sizeof *m->is_listed) };
	for (uint32_t i = 0; hosts && i < s->conf.nhosts; i++) {
		const struct host *h = model_host(s->model, i);

		if (!h->seen || h->recalled) /* that is old news */
			continue;
		note_defs(m, i, model_defs(s->model, i));
		if (model_has_fresh_defs(s->model, i))
			note_listing(m, i, model_defs(s->model, i));
	}
}

void
memory_end(struct memory *m)
{
	x_free(m->asked);
	x_free(m->is_final);
	x_free(m->is_listed);
}
