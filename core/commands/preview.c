/* The words and the layout of a preview. Everything is derived from the
 * requests, so a preview cannot differ from the plan that will be applied. */
#include "core/commands/preview.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/utf8.h"
#include "core/base/words.h"
#include "core/commands/taskstep.h"
#include "core/xen/defread.h"

enum {
	TEXT_BYTES = 1 << 16,
	FOLD_LINES = 8, /* how far back a definition's first line may be */
};

static const char *
host_name(const struct conf *conf, uint32_t host)
{
	return host < conf->nhosts ? conf->hosts[host].name : "?";
}

static void
describe_definition(char out[PREVIEW_WORDS], const struct request *r)
{
	const char *text = r->body != NULL ? r->body : "";
	struct arena mem = { NULL };
	char size[UNITS_TEXT];
	struct def d;

	def_read(&d, &mem, text, strlen(text));
	if (d.mem_kb > 0 && d.vcpus > 0)
		snprintf(out, PREVIEW_WORDS, "write %s: %s memory, %d vCPU%s",
		    r->arg, units_memory_exact(size, d.mem_kb), (int)d.vcpus,
		    words_plural((size_t)d.vcpus));
	else
		snprintf(out, PREVIEW_WORDS, "write %s", r->arg);
	arena_free(&mem);
}

static const char *
describe_fence(const char *action)
{
	return str_same(action, "off") ?
	    "cut its power and verify that it is off" :
	    str_same(action, "verify")  ? "verify that its power is off" :
	    str_same(action, "test")    ? "test the new fence device" :
	    str_same(action, "on")      ? "power it on" :
	    str_same(action, "confirm") ? "record that you confirm it is off" :
					  "ask for its power status";
}

static const char *
describe_old_disks(const struct request *r)
{
	if (!request_in_task(r))
		return "";
	return STEP_HAS(r->body, replica.host) ?
	    ", and make its old disks the replica" :
	    ", and set its old disks aside";
}

void
preview_words(char out[PREVIEW_WORDS], const struct step *s,
    const struct conf *conf)
{
	const struct request *r = &s->req;

	if (r->op == REQ_PROBE && s->why != NULL)
		snprintf(out, PREVIEW_WORDS, "%s", s->why);
	else if (r->op == REQ_FENCE)
		snprintf(out, PREVIEW_WORDS, "%s", describe_fence(r->arg));
	else if (r->op == REQ_DEF_CHECK)
		snprintf(out, PREVIEW_WORDS, "check the definition");
	else if (r->op == REQ_DEF_WRITE)
		describe_definition(out, r);
	else if (r->op == REQ_MIGRATE)
		snprintf(out, PREVIEW_WORDS, "migrate %s to %s%s%s", r->name,
		    host_name(conf, r->to), describe_old_disks(r),
		    (r->flags & REQUEST_CARRIED) != 0 ? " via this machine" :
							"");
	else if (r->op == REQ_SHUTDOWN && (r->flags & REQUEST_HARD) != 0)
		snprintf(out, PREVIEW_WORDS,
		    "shut %s down, or kill it after %lld s", r->name,
		    (long long)r->value);
	else if (taskstep_of(r)->id == TASKSTEP_CLEAN &&
	    STEP_HAS(r->body, snap.disks) && !STEP_HAS(r->body, volume.is_new))
		snprintf(out, PREVIEW_WORDS, "remove the snapshots");
	else
		request_text(out, PREVIEW_WORDS, r);
}

void
preview_hide_names(struct buf *out, const char *text)
{
	static const struct {
		const char *names, *words;
	} kinds[] = {
		{ "xdtpl.*..*", "template " },
		{ "xdrep.*..* xdbase.*..*", "a snapshot of " },
	};

	while (*text != '\0') {
		size_t n = strcspn(text, " \n");
		char *word = x_strndup(text, n);
		const char *name = str_base_name(word), *rest = word;

		for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
			if (globs_match(kinds[i].names, name)) {
				buf_puts(out, kinds[i].words);
				rest = strstr(name, "..") + 2;
			}
		buf_puts(out, rest);
		buf_add(out, text + n, strspn(text + n, " \n"));
		text += n + strspn(text + n, " \n");
		x_free(word);
	}
}

/* A task step belongs to a host even if only the admin machine works. */
static bool
runs_here(const struct request *r)
{
	return taskstep_of(r)->here || r->op == REQ_DEF_NOTE ||
	    r->op == REQ_STOP_NOTE || r->op == REQ_CONFIGURE ||
	    r->op == REQ_SILENCE || r->op == REQ_UNSILENCE;
}

const char *
preview_place(const struct request *r, const struct conf *conf)
{
	if (runs_here(r) && conf_self(conf) != CONF_NO_HOST)
		return host_name(conf, conf_self(conf));
	return runs_here(r) ? "here" : host_name(conf, r->host);
}

/* The step's reason, if it adds to its words. The planner's reasons are in its
 * own list of moves. */
static const char *
reason_of(const struct plan *p, const struct step *s, const char *words)
{
	enum request_op op = s->req.op;

	if (p->goal != NULL &&
	    (op == REQ_MIGRATE || op == REQ_START || op == REQ_SHUTDOWN))
		return NULL;
	if (op == REQ_FENCE || op == REQ_DEF_CHECK || op == REQ_TASK ||
	    str_same(s->why, words))
		return NULL;
	return s->why;
}

/* A line while later steps can still add their hosts to it. */
struct draft {
	const struct step *step;
	struct buf hosts;
	uint32_t last_host;
};

struct maker {
	const struct conf *conf;
	struct draft *v;
	size_t n, cap;
};

static bool
is_twin(const struct draft *d, const struct step *s)
{
	const struct request *a = &d->step->req, *b = &s->req;

	if (a->op != b->op || a->host == b->host || d->last_host == b->host)
		return false;
	if (taskstep_of(b)->id == TASKSTEP_FILTER_SETUP)
		return taskstep_of(a)->id == TASKSTEP_FILTER_SETUP;
	return (b->op == REQ_DEF_CHECK || b->op == REQ_DEF_WRITE) &&
	    str_same(a->arg, b->arg) && str_same(a->body, b->body) &&
	    str_same(d->step->why, s->why);
}

static void
add_step(struct maker *k, const struct step *s)
{
	const char *host = preview_place(&s->req, k->conf);
	struct draft *d;

	for (size_t i = k->n; i-- > 0 && k->n - i <= FOLD_LINES;) {
		if (!is_twin(&k->v[i], s))
			continue;
		buf_printf(&k->v[i].hosts, ", %s", host);
		k->v[i].last_host = s->req.host;
		return;
	}
	d = X_APPEND(k->v, k->n, k->cap);
	*d = (struct draft){ .step = s, .last_host = s->req.host };
	buf_init(&d->hosts, TEXT_BYTES);
	if (request_on_peer(&s->req))
		buf_printf(&d->hosts, "%s, for ",
		    host_name(k->conf, s->req.to));
	buf_puts(&d->hosts, host);
}

static void
add_line(struct preview *pv, char *words, char *tool)
{
	pv->v = x_grow(pv->v, pv->n, &pv->cap, sizeof *pv->v);
	pv->v[pv->n].words = words;
	pv->v[pv->n++].tool = tool;
}

static void
finish_line(struct preview *pv, const struct plan *p, const struct draft *d,
    const struct conf *conf)
{
	const struct step *s = d->step;
	const char *where = d->hosts.p, *why;
	char words[PREVIEW_WORDS];

	preview_words(words, s, conf);
	/* An earlier job's recovery names that job in its reason. */
	if (s->req.op == REQ_TASK && (s->req.flags & REQUEST_RECOVERY) != 0 &&
	    s->why != NULL && !str_same(s->why, s->req.arg))
		snprintf(words, sizeof words, "%s", s->why);
	why = reason_of(p, s, words);
	add_line(pv,
	    why != NULL ? x_asprintf("%s: %s (%s)", where, words, why) :
			  x_asprintf("%s: %s", where, words),
	    preview_tool(&s->req, conf));
}

static bool
follows_failure(const struct request *r)
{
	return (r->flags & (REQUEST_RECOVERY | REQUEST_ALWAYS)) ==
	    REQUEST_RECOVERY;
}

static void
add_recovery(struct buf *line, const char *text)
{
	if (line->len == 0)
		buf_printf(line, "if a step fails: %s", text);
	else if (strstr(line->p, text) == NULL)
		buf_printf(line, "; %s", text);
}

void
preview_make(struct preview *pv, const struct plan *p, const struct conf *conf)
{
	struct maker k = { .conf = conf };
	struct buf recovery = BUF_INIT(TEXT_BYTES);

	*pv = (struct preview){ .v = NULL };
	for (size_t i = 0; i < p->n; i++)
		if (follows_failure(&p->steps[i].req))
			add_recovery(&recovery, p->steps[i].req.arg);
		else
			add_step(&k, &p->steps[i]);
	for (size_t i = 0; i < k.n; i++) {
		finish_line(pv, p, &k.v[i], conf);
		buf_free(&k.v[i].hosts);
	}
	if (recovery.len > 0)
		add_line(pv, x_strdup(recovery.p), x_strdup(""));
	buf_free(&recovery);
	x_free(k.v);
}

void
preview_free(struct preview *pv)
{
	for (size_t i = 0; i < pv->n; i++) {
		x_free(pv->v[i].words);
		x_free(pv->v[i].tool);
	}
	x_free(pv->v);
	*pv = (struct preview){ .v = NULL };
}

int
preview_column(const struct preview *pv, int columns)
{
	int longest_words = 0, longest_tool = 0;

	for (size_t i = 0; i < pv->n; i++) {
		int words = utf8_columns(pv->v[i].words) + PREVIEW_GAP;
		int tool = utf8_columns(pv->v[i].tool);

		if (tool == 0 || words + tool > columns)
			continue;
		longest_words = words > longest_words ? words : longest_words;
		longest_tool = tool > longest_tool ? tool : longest_tool;
	}
	return longest_words + longest_tool <= columns ? longest_words :
							 columns - longest_tool;
}

int
preview_plan(struct buf *out, const struct plan *p, const struct conf *conf,
    int columns)
{
	struct preview pv;
	int column, rc = 0;

	preview_make(&pv, p, conf);
	column = preview_column(&pv, columns);
	for (size_t i = 0; i < pv.n && rc == 0; i++) {
		const struct preview_line *l = &pv.v[i];
		int gap = column - utf8_columns(l->words);

		if (gap < PREVIEW_GAP)
			gap = PREVIEW_GAP;
		rc = buf_printf(out, "%s%*s%s\n", l->words,
		    l->tool[0] != '\0' ? gap : 0, "", l->tool);
	}
	preview_free(&pv);
	return rc;
}
