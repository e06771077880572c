/* Runs the cases of a table, and compares it with what they have planned. */
#include "tests/lib/plantable.h"

#include <inttypes.h>
#include <stdio.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/pools/pool.h"
#include "tests/lib/file.h"
#include "tests/lib/golden.h"
#include "tests/lib/unit.h"

#define SITES "tests/fixtures/sites.txt"

struct table {
	const char *path;
	const struct plancommand *commands;
	char *sites;            /* its own text, and that of SITES */
	struct buf description; /* of the present case's site */
	struct buf out;         /* the table with the present results */
	unsigned line, failures;
};

/* --- Calls --- */

const struct vm *
plancall_vm(const struct plancall *c)
{
	return site_vm(c->site, c->line.words[0]);
}

const struct volume *
plancall_volume(const struct plancall *c, size_t word)
{
	const char *name = c->line.words[word];
	char *host = x_strndup(name, strcspn(name, ":"));
	const struct volume *v = pool_volume(c->m, site_host(c->site, host),
	    name + strlen(host) + 1);

	x_free(host);
	if (v == NULL)
		fail_msg("the site has no volume %s", name);
	return v;
}

bool
plancall_flag(const struct plancall *c, const char *word)
{
	for (size_t i = 0; i < c->line.nwords; i++)
		if (str_same(c->line.words[i], word))
			return true;
	return false;
}

const char *
plancall_option(const struct plancall *c, const char *key)
{
	return siteline_option(&c->line, key, NULL);
}

uint32_t
plancall_host(const struct plancall *c, const char *key)
{
	const char *name = plancall_option(c, key);

	return name != NULL ? site_host(c->site, name) : MODEL_NONE;
}

int64_t
plancall_kb(const struct plancall *c, const char *key)
{
	return siteline_kb(siteline_option(&c->line, key, "0"));
}

/* --- Results --- */

static bool
is_shown(const char *key, const char *keys)
{
	return keys[0] != '\0' ?
	    globs_match(keys, key) :
	    !globs_match("token host title about cluster file", key);
}

static void
put_argument(struct buf *out, const char *key, const char *value, size_t n)
{
	buf_printf(out, " %s=", key);
	for (const char *s = value; s < value + n; s++)
		if (*s == '\n' || *s == '\t')
			buf_puts(out, *s == '\n' ? "\\n" : "|");
		else
			buf_add(out, s, 1);
}

static void
put_arguments(struct buf *out, const char *s, const char *end, const char *keys)
{
	for (; s < end; s = str_next_line(s)) {
		char *key = x_strndup(s, strcspn(s, "="));
		const char *value = s + strlen(key) + 1;

		if (is_shown(key, keys) && *value != '\n')
			put_argument(out, key, value, strcspn(value, "\n"));
		x_free(key);
	}
}

/* A task's own arguments follow those of the step, and begin with its token. */
static const char *
shared_arguments(const struct request *r)
{
	const char *token = strstr(r->body, "\ntoken=");

	return token != NULL ? token + 1 : r->body;
}

static void
put_request(struct buf *out, const struct request *r, const char *keys)
{
	if (r->op == REQ_TASK) {
		buf_printf(out, "%s%s", r->arg2, r->name != NULL ? "*" : "");
		put_arguments(out, r->body, shared_arguments(r), keys);
		return;
	}
	buf_printf(out, "%s%s", request_op_name(r->op),
	    (r->flags & REQUEST_SWORN) != 0 ? " sworn" : "");
	if (r->arg != NULL && is_shown("arg", keys))
		put_argument(out, "arg", r->arg, strlen(r->arg));
	if (r->op == REQ_DEF_WRITE && is_shown("text", keys))
		put_argument(out, "text", r->body, strlen(r->body));
}

static void
put_order(struct buf *out, const struct step *s, size_t index)
{
	if (index > 0 && (s->nafter != 1 || s->after[0] != index - 1)) {
		buf_puts(out, s->nafter > 0 ? " after" : " at once");
		for (size_t i = 0; i < s->nafter; i++)
			buf_printf(out, " %" PRIu32, s->after[i] + 1);
	}
	for (size_t i = 0; i < s->nbehind; i++)
		buf_printf(out, " behind %" PRIu32, s->behind[i] + 1);
}

static void
put_task(struct buf *out, const struct request *r, const char *keys)
{
	struct buf shared = BUF_INIT(BUF_UNLIMITED);

	put_arguments(&shared, shared_arguments(r), strchr(r->body, '\0'),
	    keys);
	if (shared.len > 0)
		buf_printf(out, "\t> task%s\n", shared.p);
	buf_free(&shared);
}

static void
put_plan(struct buf *out, const struct plan *p, const struct conf *conf,
    const char *keys)
{
	bool is_brief = str_same(keys, "-");
	int64_t token = 0;

	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		if (r->op == REQ_TASK && r->value != token) {
			put_task(out, r, keys);
			token = r->value;
		}
		if (is_brief)
			buf_puts(out, i == 0 ? "\t> " : ", ");
		else
			buf_printf(out, "\t> %zu ", i + 1);
		buf_printf(out, "%s ",
		    r->host < conf->nhosts ? conf->hosts[r->host].name : "-");
		put_request(out, r, keys);
		put_order(out, &p->steps[i], i);
		buf_puts(out, !is_brief || i + 1 == p->n ? "\n" : "");
	}
}

static void
put_told(struct buf *out, const struct buf *told)
{
	for (const char *s = told->len > 0 ? told->p : ""; *s != '\0';
	     s = str_next_line(s))
		if (*s != '\n')
			buf_printf(out, "\t> %.*s\n", (int)strcspn(s, "\n"), s);
}

/* Appends the result. Returns whether the call succeeded. */
static bool
put_result(struct buf *out, const struct plancommand *command,
    struct plancall c)
{
	struct buf told = BUF_INIT(BUF_UNLIMITED);
	struct err err = { .msg = "" };
	struct plan plan;
	int rc;

	plan_init(&plan);
	c.plan = &plan;
	c.told = &told;
	c.err = &err;
	rc = command->call(&c);
	if (rc != 0)
		buf_printf(out, "\t> exit %d: %s\n", (int)err.kind, err.msg);
	put_plan(out, &plan, &c.site->conf, c.line.tail);
	put_told(out, &told);
	plan_free(&plan);
	buf_free(&told);
	return rc == 0;
}

/* --- The table --- */

static void
compare(struct table *t, const char *expected, const char *result)
{
	const char *end = expected;

	while (str_begins(end, "\t>"))
		end = str_next_line(end);
	if (golden_generates() ||
	    (strlen(result) == (size_t)(end - expected) &&
		str_begins(expected, result)))
		return;
	fprintf(stderr, "%s:%u: expected\n%.*sbut got\n%s", t->path, t->line,
	    (int)(end - expected), expected, result);
	t->failures++;
}

static void
run_call(struct table *t, char *words, bool must_work, const char *expected)
{
	const struct plancommand *command = t->commands;
	const char *name = str_cut_word(&words);
	size_t before = t->out.len;
	struct arena a = { NULL };
	struct site site;
	struct plancall c = { .site = &site };

	while (!str_same(command->name, name))
		if ((command++)->name == NULL)
			fail_msg("%s:%u: unknown command", t->path, t->line);
	site_build(&site, t->description.len > 0 ? t->description.p : "");
	c.m = site.model;
	siteline_split(&c.line, &a, words);
	if (put_result(&t->out, command, c) != must_work) {
		fprintf(stderr, "%s:%u: %s\n%s", t->path, t->line,
		    must_work ? "it fails" : "UNSAFE: it is not refused",
		    t->out.p + before);
		t->failures++;
	}
	compare(t, expected, t->out.p + before);
	site_free(&site);
	arena_free(&a);
}

/* Adds a line to the description, or all those of the site that it uses. */
static void
describe(struct table *t, const char *line) /* NOLINT(misc-no-recursion) */
{
	const char *name = str_after(line, "\tuse "), *s;
	char *head;

	if (name == NULL) {
		if (!str_begins(line, "\t#"))
			buf_add(&t->description, line,
			    (size_t)(str_next_line(line) - line));
		return;
	}
	head = x_asprintf("\nsite %.*s\n", (int)strcspn(name, "\n"), name);
	if ((s = strstr(t->sites, head)) == NULL)
		fail_msg("%s:%u: unknown site", t->path, t->line);
	else
		for (s += strlen(head); *s == '\t'; s = str_next_line(s))
			describe(t, s);
	x_free(head);
}

static void
take_line(struct table *t, const char *s)
{
	char *line = x_strndup(s, strcspn(s, "\n"));

	buf_printf(&t->out, "%s\n", line);
	if (str_begins(line, "case "))
		buf_clear(&t->description);
	else if (str_begins(line, "\t$ ") || str_begins(line, "\t! "))
		run_call(t, line + 3, line[1] == '$', str_next_line(s));
	else if (line[0] == '\t')
		describe(t, s);
	x_free(line);
}

void
plantable_run(const char *path, const struct plancommand *commands)
{
	char *text = file_text(path), *common = file_text(SITES);
	struct table t = { path, commands, x_asprintf("%s%s", text, common),
		BUF_INIT(BUF_UNLIMITED), .out = BUF_INIT(BUF_UNLIMITED) };

	assert_non_null(strstr(text, "\ncase "));
	for (const char *s = text; *s != '\0'; s = str_next_line(s)) {
		t.line++;
		if (!str_begins(s, "\t>"))
			take_line(&t, s);
	}
	if (golden_generates())
		golden_compare(path, t.out.p);
	buf_free(&t.description);
	buf_free(&t.out);
	x_free(t.sites);
	x_free(common);
	x_free(text);
	assert_int_equal(t.failures, 0);
}
