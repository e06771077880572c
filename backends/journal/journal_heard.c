/* What hosts said last, so that a console that begins after a host has died knows
 * what ran there. One row for each host, written when something else runs there than
 * before, and now and then for its time. */
#include <string.h>

#include "backends/journal/journal_db.h"
#include "backends/journal/journal_int.h"
#include "backends/os/clock.h"
#include "backends/wire/wire.h"
#include "core/base/hash.h"
#include "core/base/mem.h"

enum { AGAIN_MS = 10 * 60 * 1000 }; /* how exact its time is */

/* The second line of a final report. Older versions read only the first. */
static const char final_line[] = "\nfinal\n";

/* --- In the database --------------------------------------------------------- */

int
journal_db_put_heard(struct journal_db *d, const char *cluster,
    const char *host, const char *obs, int64_t heard_ms, struct err *err)
{
	return journal_db_run(d, journal_db_prepare(d, err,
	    "INSERT INTO heard VALUES (?, ?, ?, ?)"
	    " ON CONFLICT (cluster, host) DO UPDATE SET obs = excluded.obs,"
	    " heard_ms = excluded.heard_ms"
	    " WHERE excluded.heard_ms >= heard_ms OR heard_ms > ?", "sssii",
	    cluster, host, obs, heard_ms,
	    clock_wall_ms() + WALL_AHEAD_MS), err);
}

int
journal_db_get_heard(struct journal_db *d, const char *cluster,
    const char *host, void (*fn)(void *arg, const struct def_file *def),
    void *arg, char **obs, int64_t *heard_ms, struct err *err)
{
	sqlite3_stmt *st = journal_db_prepare(d, err,
	    "SELECT obs, heard_ms FROM heard WHERE cluster = ? AND host = ?",
	    "ss", cluster, host);
	int rc = st != NULL ? journal_db_step(d, st, err) : -1;

	*obs = NULL;
	if (rc == 1) {
		*obs = x_strdup((const char *)sqlite3_column_text(st, 0));
		*heard_ms = sqlite3_column_int64(st, 1);
	}
	sqlite3_finalize(st);
	return rc == 1 && journal_db_get_defs(d, cluster, host, fn, arg, err) != 0 ? -1 :
	    rc;
}

/* --- Its text ------------------------------------------------------------------- */

void
journal_heard_add(struct journal_heard_defs *to, const struct def_file *def)
{
	to->v = x_grow(to->v, to->n, &to->cap, sizeof *to->v);
	to->v[to->n++] = (struct def_file){ x_strdup(def->path),
		x_strdup(def->text), def->len, def->mtime_s };
}

void
journal_heard_drop(struct journal_heard_defs *defs)
{
	for (size_t i = 0; i < defs->n; i++) {
		x_free((char *)(uintptr_t)defs->v[i].path);
		x_free((char *)(uintptr_t)defs->v[i].text);
	}
	x_free(defs->v);
	*defs = (struct journal_heard_defs){ NULL, 0, 0 };
}

bool
journal_heard_tell(const char *obs, int64_t heard_ms,
    const struct journal_heard_defs *defs,
    void (*fn)(void *arg, const struct lastreport *h), void *arg)
{
	struct wire_decoder *d = wire_decoder_new();
	enum wire_type type = WIRE_IGNORE;
	size_t n = strcspn(obs, "\n");
	bool is = wire_get(d, obs, n, &type, NULL) == 0 && type == WIRE_OBS;

	if (is)
		fn(arg, &(struct lastreport){ { wire_obs(d), defs->v, defs->n,
		    heard_ms }, strcmp(obs + n, final_line) == 0 });
	wire_decoder_free(d);
	return is;
}

/* --- By a console -------------------------------------------------------------- */

/* Of what runs there, and how large it is. */
static uint64_t
hash_of(const struct obs *o)
{
	uint64_t h = HASH_START;

	for (size_t i = 0; i < o->ndoms; i++) {
		const struct obs_dom *d = &o->doms[i];
		unsigned ends = d->flags & (DOM_SHUTDOWN | DOM_DYING | DOM_PAUSED);

		h = hash_more(h, &d->domid, sizeof d->domid);
		h = hash_more(h, &d->uuid, sizeof d->uuid);
		h = hash_more(h, &d->mem_kb, sizeof d->mem_kb);
		h = hash_more(h, &ends, sizeof ends);
		if (d->name != NULL)
			h = hash_more(h, d->name, strlen(d->name));
	}
	return h;
}

/* A wall clock may go back. */
static bool
is_recent(int64_t put_ms, int64_t wall_ms)
{
	return wall_ms < put_ms + AGAIN_MS && put_ms < wall_ms + AGAIN_MS;
}

bool
journal_heard_is_current(const struct lastreport *stored, const struct obs *o,
    int64_t wall_ms)
{
	return !stored->is_final && is_recent(stored->word.wall_ms, wall_ms) &&
	    hash_of(stored->word.obs) == hash_of(o);
}

static struct journal_hearing *
hearing_of(struct journal *j, uint32_t host)
{
	if (j->heard_of == NULL)
		j->heard_of = x_calloc(j->conf->nhosts,
		    sizeof *j->heard_of);
	return &j->heard_of[host];
}

void
journal_put_heard(struct journal *j, uint32_t host, const struct obs *o,
    int64_t wall_ms, bool is_final)
{
	const struct conf_host *c = &j->conf->hosts[host];
	struct wire_encoder *e = wire_encoder_new();
	struct buf text = BUF_INIT(WIRE_LINE_MAX + sizeof final_line);

	/* Any later report replaces a final one. */
	*hearing_of(j, host) = (struct journal_hearing){
	    is_final ? 0 : hash_of(o), wall_ms };
	if (wire_put_obs(&text, e, o) == 0) {
		if (is_final) /* the first line has its newline */
			buf_puts(&text, final_line + 1);
		journal_link_put(j, &(struct frame){ .type = FRAME_HEARD,
		    .value = wall_ms, .text = {
		    j->conf->clusters[c->cluster].name, c->name, text.p } },
		    NULL, NULL);
	}
	buf_free(&text);
	wire_encoder_free(e);
}

void
journal_note_heard(struct journal *j, uint32_t host, const struct obs *o,
    int64_t wall_ms)
{
	const struct journal_hearing *x = hearing_of(j, host);

	if (x->hash != hash_of(o) || !is_recent(x->put_ms, wall_ms))
		journal_put_heard(j, host, o, wall_ms, false);
}

void
journal_ask_heard(struct journal *j, uint32_t host)
{
	const struct conf_host *c = &j->conf->hosts[host];

	journal_link_put(j, &(struct frame){ .type = FRAME_ASK_HEARD,
	    .step = host, .text = { j->conf->clusters[c->cluster].name,
	    c->name } }, NULL, NULL);
}

static void
tell_console(void *arg, const struct lastreport *h)
{
	struct journal *j = arg;

	j->sink.heard(j->sink.arg, j->hearing, h);
}

void
journal_take_held(struct journal *j, const struct frame *f)
{
	if (f->text[0] != NULL && f->text[1] != NULL)
		journal_heard_add(&j->held, &(struct def_file){ f->text[0],
		    f->text[1], strlen(f->text[1]), frame_mtime(f) });
}

void
journal_take_heard(struct journal *j, const struct frame *f)
{
	struct journal_pending p;

	if (journal_link_answered(j, f->number, &p) == 0 &&
	    f->text[0] != NULL && j->sink.heard != NULL &&
	    f->step < j->conf->nhosts) {
		j->hearing = f->step;
		journal_heard_tell(f->text[0], f->value, &j->held,
		    tell_console, j);
	}
	journal_heard_drop(&j->held);
}
