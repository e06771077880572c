/* See memory.h. */
#include "tui/session/memory.h"

#include <string.h>

#include "backends/journal/journal.h"
#include "core/base/mem.h"
#include "core/commands/request.h"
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

void
memory_take(struct memory *m, const struct event *e)
{
	if (!m->hosts || e->host >= m->s->conf.nhosts)
		return;
	/* Outside the sandbox, simulated ones begin anew each time. */
	if (e->type == EVENT_OBS && (m->s->conf.sim.sandbox ||
	    m->s->conf.hosts[e->host].transport != TRANSPORT_SIM))
		journal_note_heard(m->journal, e->host, e->u.obs, e->wall_ms);
	if (e->type != EVENT_DEFS)
		return;
	note_defs(m, e->host, e->u.defs);
	note_missing(m, e->host, model_defs(m->s->model, e->host), e->u.defs);
}

void
memory_written(struct memory *m, const struct request *r)
{
	const struct def_file file = { r->arg, r->body, strlen(r->body), -1 };
	const struct defs *defs;

	if (!m->hosts)
		return;
	defs = defs_read(NULL, &file, 1, NULL);
	note_defs(m, r->host, defs);
	defs_unref(defs);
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
	for (uint32_t i = 0; i < model_nhosts(model); i++) {
		if (m->asked[i] || !is_dead_before(model, model_host(model, i)))
			continue;
		m->asked[i] = true;
		journal_ask_heard(m->journal, i);
	}
}

/* --- Beginning and end -------------------------------------------------------------- */

void
memory_begin(struct memory *m, struct session *s, struct journal *journal,
    bool hosts)
{
	*m = (struct memory){ .s = s, .journal = journal, .hosts = hosts,
		.asked = x_calloc(s->conf.nhosts + 1, sizeof *m->asked) };
	for (uint32_t i = 0; hosts && i < s->conf.nhosts; i++) {
		const struct host *h = model_host(s->model, i);

		if (h->seen && !h->recalled) /* else it is old news */
			note_defs(m, i, model_defs(s->model, i));
	}
}

void
memory_end(struct memory *m)
{
	x_free(m->asked);
}
