/* Turns what a session sees into entries of the history. An entry's key is a
 * hash of the change, so every observer gives it the same one. */
#include "tui/session/outside.h"

#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/config/confwrite.h"
#include "backends/journal/journal.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/doctor/redact_change.h"
#include "tui/session/hanode.h"
#include "tui/session/settings.h"
#include "tui/term/loop.h"

enum { LOOK_MS = 1000 };

struct change {
	enum request_op op; /* with which xendeck would have made it */
	uint32_t host;
	const char *vm, *path, *text; /* or NULL */
	int64_t from_ms, to_ms;       /* it happened in between */
	uint64_t identity;
	const char *cause;
	char *title, *difference; /* offer() frees them */
};

static uint64_t
hash_text(uint64_t hash, const char *text)
{
	return hash_more(hash, text, strlen(text) + 1);
}

/* After `ha enable`, only the journal on guard's host has every job. The demo's
 * script, which also runs in the sandbox, is nobody's change. */
static bool
can_judge(const struct conf *conf, const struct change *c)
{
	if (c->op != REQ_CONFIGURE &&
	    conf->hosts[c->host].transport == TRANSPORT_SIM)
		return false;
	return conf->simulated || conf_ha_cluster(conf) == CONF_NO_CLUSTER ||
	    (conf_self(conf) != CONF_NO_HOST && hanode_runs_guard());
}

static void
offer(const struct outside *o, const struct change *c)
{
	const struct conf *conf = &o->s->conf;
	const struct conf_host *h = &conf->hosts[c->host];
	struct ledger_job l = {
		.key = x_asprintf("%08" PRIx32 "-%03u", (uint32_t)c->identity,
		    (unsigned)((c->identity >> 32) % 1000)),
		.title = c->title,
		.operator= x_strdup("outside"),
		.state = JOB_DONE,
		.outcome =
		    x_asprintf("no job of this journal did it; the cause "
			       "was %s",
			c->cause),
		.made_ms = c->to_ms,
		.ended_ms = c->to_ms,
		.steps = x_calloc(1, sizeof *l.steps),
		.nsteps = 1,
	};

	*l.steps = (struct ledger_step){
		.op = x_strdup(request_op_name(c->op)),
		.host = x_strdup(h->name),
		.cluster = x_strdup(conf->clusters[h->cluster].name),
		.vm = x_strdup(c->vm),
		.domid = REQUEST_NO_DOMID,
		.value = -1,
		.cap = -1,
		.arg = x_strdup(c->path),
		.body = x_strdup(c->text),
		.state = STEP_DONE,
		.status = -1,
		.words = c->difference,
		.began_ms = c->from_ms,
		.ended_ms = c->to_ms,
	};
	if (can_judge(conf, c))
		journal_note_outside(o->journal, &l);
	ledger_job_free(&l);
}

/* --- Starts and stops --- */

static void
take_sighting(void *arg, const struct sighting *x)
{
	const struct outside *o = arg;
	struct change c = { x->is_start ? REQ_START : REQ_SHUTDOWN, x->host,
		x->vm, .from_ms = x->from_ms, .to_ms = x->to_ms,
		.cause = x->is_start ?
		    "plain xl, another program or another xendeck" :
		    "plain xl, the guest, its host's shutdown or another "
		    "xendeck",
		.title =
		    x_asprintf("%s %s on %s", x->is_start ? "start" : "stop",
			x->vm, o->s->conf.hosts[x->host].name) };

	c.identity =
	    hash_text(hash_more(x->boot, &x->domid, sizeof x->domid), c.title);
	offer(o, &c);
}

/* --- Definitions --- */

/* When the host's file was written, by this machine's clock. */
static int64_t
written_ms(const struct host *h, int64_t mtime_s, int64_t now_ms)
{
	int64_t ms = mtime_s * 1000;

	if (h->seen && h->clock_ms >= 0)
		ms += h->last_wall_ms - h->clock_ms;
	return mtime_s >= 0 && ms < now_ms ? ms : now_ms;
}

/* The identity has no host, as several may share the file. Nor has it the
 * difference, as observers may have seen different texts before. */
static void
take_def(const struct outside *o, const struct host *h, const struct def *was,
    const struct def *is, int64_t mtime_s)
{
	struct change c = { REQ_DEF_WRITE, h->id, was->name, is->path, is->text,
		.to_ms = loop_wall_ms(),
		.cause = "an editor or another program",
		.difference = redact_change_of_def(was, is) };

	if (c.difference == NULL)
		return;
	c.from_ms = written_ms(h, mtime_s, c.to_ms);
	c.title =
	    x_asprintf("edit the definition of %s on %s", was->name, h->name);
	c.identity = hash_more(hash_more(hash_text(HASH_START, is->path),
				   &is->len, sizeof is->len),
	    &mtime_s, sizeof mtime_s);
	offer(o, &c);
}

void
outside_take(struct outside *o, const struct event *e)
{
	const struct defs *known;

	if (o->s == NULL || e->type != EVENT_DEFS ||
	    e->host >= o->s->conf.nhosts ||
	    (known = model_defs(o->s->model, e->host)) == NULL)
		return;
	for (size_t i = 0; i < e->u.defs->n; i++) {
		const struct def *is = e->u.defs->v[i];
		const struct def *was = defs_at_path(known, is->path);

		if (was != NULL && was != is)
			take_def(o, model_host(o->s->model, e->host), was, is,
			    e->u.defs->mtime_s[i]);
	}
}

/* --- The configuration --- */

/* Into an empty one, which stays empty unless the files are valid. */
static void
read_files(struct confdoc *out, const struct conf *conf)
{
	struct confdraft d;
	struct err err;

	if (confwrite_draft(&d, conf, conf->stamp, "", &err) == 0)
		for (size_t i = 0; i < d.doc.nfiles; i++)
			confdoc_add_file(out, d.doc.files[i].path,
			    d.doc.files[i].text);
	confwrite_free(&d);
}

static const char *
text_at(const struct confdoc *d, const char *path)
{
	for (size_t i = 0; i < d->nfiles; i++)
		if (strcmp(d->files[i].path, path) == 0)
			return d->files[i].text;
	return "";
}

/* A file's ctime is that of the edit, even if an old copy was put back. */
static void
take_file(const struct outside *o, struct confdoc_file *f)
{
	struct change c = { REQ_CONFIGURE, settings_any_host(&o->s->conf),
		.path = f->path, .cause = "an editor or another program" };
	struct stat st;

	x_replace(&f->before, text_at(&o->files, f->path));
	if (stat(f->path, &st) != 0)
		return;
	c.difference = redact_change_of_settings(&(struct confdoc){
	    .files = f, .nfiles = 1 });
	if (c.difference == NULL)
		return;
	c.from_ms = c.to_ms =
	    (int64_t)st.st_ctim.tv_sec * 1000 + st.st_ctim.tv_nsec / 1000000;
	c.title = x_asprintf("edit %s", f->path);
	c.identity =
	    hash_more(hash_more(HASH_START, &st.st_ino, sizeof st.st_ino),
		&c.to_ms, sizeof c.to_ms);
	offer(o, &c);
}

static void
follow_files(struct outside *o)
{
	struct confdoc now = { .nfiles = 0 };

	o->renewals = o->s->nretired;
	read_files(&now, &o->s->conf);
	if (now.nfiles == 0)
		return;
	for (size_t i = 0; o->files.nfiles > 0 && i < now.nfiles; i++)
		take_file(o, &now.files[i]);
	confdoc_free(&o->files);
	o->files = now;
}

/* --- Its life --- */

void
outside_turn(struct outside *o)
{
	if (o->s == NULL)
		return;
	if (o->renewals != o->s->nretired)
		follow_files(o);
	if (mono_diff_ms(loop_now(), o->looked) < LOOK_MS)
		return;
	o->looked = loop_now();
	sightings_look(&o->sightings, o->s->model, take_sighting, o);
}

void
outside_begin(struct outside *o, struct session *s, struct journal *j)
{
	*o = (struct outside){ s, .journal = j };
	follow_files(o);
}

/* A session that ends to reload its configuration has had no turn since. */
void
outside_end(struct outside *o)
{
	if (o->s != NULL && o->renewals != o->s->nretired)
		follow_files(o);
	sightings_free(&o->sightings);
	confdoc_free(&o->files);
}
