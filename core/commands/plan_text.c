/* A plan as --verbose shows it: numbered where steps
 * wait for each other, each line the command that would run and where. */
#include "core/commands/plan.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/commands/command.h"
#include "core/base/mem.h"
#include "core/base/quote.h"

static const char *
host_name(const struct conf *conf, uint32_t host)
{
	return host < conf->nhosts ? conf->hosts[host].name : "?";
}

/* Where argv has the text of a script, sh -c TEXT NAME ...; 0: nowhere. */
static size_t
script_at(char *const argv[])
{
	for (size_t i = 0; argv[i] != NULL; i++)
		if (strcmp(argv[i], "sh") == 0 && argv[i + 1] != NULL &&
		    strcmp(argv[i + 1], "-c") == 0 && argv[i + 2] != NULL &&
		    argv[i + 3] != NULL)
			return i + 2;
	return 0;
}

/* Scripts of many lines go by their names. */
static int
put_argv(struct buf *out, char *const argv[])
{
	size_t at = script_at(argv), n = 0;
	const char *front[8];

	if (at == 0 || at >= sizeof front / sizeof front[0])
		return quote_argv(out, (const char *const *)argv);
	for (; n < at; n++)
		front[n] = argv[n];
	front[n] = NULL;
	if (quote_argv(out, front) != 0 || buf_puts(out, " {script} ") != 0)
		return -1;
	return quote_argv(out, (const char *const *)argv + at + 1);
}

/* Goes for the number of a domain that earlier steps make. */
static const uint32_t stand_in = REQUEST_LATER_DOMID - 1;

static void
name_domid(struct command *c)
{
	char number[16];

	snprintf(number, sizeof number, "%" PRIu32, stand_in);
	for (size_t i = 0; c->argv[i] != NULL; i++)
		if (strcmp(c->argv[i], number) == 0)
			x_replace(&c->argv[i], "DOMID");
}

static int
put_command(struct buf *out, const struct conf *conf, const struct request *r)
{
	struct command c = { .argv = NULL };
	struct request shown = *r;
	struct err err;
	int rc;

	if (r->domid == REQUEST_LATER_DOMID)
		shown.domid = stand_in;
	if (command_build(&c, conf, &shown, &err) != 0)
		return buf_printf(out, "(%s)", err.msg);
	name_domid(&c);
	rc = put_argv(out, c.argv) == 0 ? command_put_arguments(out, &c) : -1;
	if (rc == 0 && c.there != NULL)
		rc = buf_printf(out, "; %s: ", host_name(conf, r->to)) != 0 ?
		    -1 : put_argv(out, c.there);
	command_free(&c);
	return rc;
}

int
step_text(struct buf *out, const struct step *s, const struct conf *conf)
{
	if (request_is_local(&s->req) && buf_printf(out, "%s, for ",
	    request_on_peer(&s->req) ? host_name(conf, s->req.to) : "here") != 0)
		return -1;
	if (buf_printf(out, "%s: ", host_name(conf, s->req.host)) != 0)
		return -1;
	return put_command(out, conf, &s->req);
}

/* How many follow each other from there on. */
static size_t
count_row(const uint32_t *v, size_t n)
{
	size_t row = 1;

	while (row < n && v[row] == v[0] + row)
		row++;
	return row;
}

/* "1, 2, 4-300". */
static int
put_steps(struct buf *out, const uint32_t *v, size_t n, const char *lead)
{
	for (size_t i = 0; i < n;) {
		size_t row = count_row(v + i, n - i);

		if (buf_printf(out, "%s%u", i == 0 ? lead : ", ",
		    (unsigned)v[i] + 1) != 0)
			return -1;
		if (row > 2 && buf_printf(out, "-%u",
		    (unsigned)(v[i] + row)) != 0)
			return -1;
		i += row > 2 ? row : 1;
	}
	return 0;
}

static int
put_after(struct buf *out, const struct step *s)
{
	bool any = s->nafter + s->nbehind != 0;
	char what[400];

	if ((s->req.flags & REQUEST_RECOVERY) != 0) /* it waits for its task */
		return buf_printf(out, "  # %s", s->why);
	if (put_steps(out, s->after, s->nafter, "  # after ") != 0 ||
	    put_steps(out, s->behind, s->nbehind, s->nafter != 0 ?
	    "; after " : "  # after ") != 0 ||
	    (s->nbehind != 0 && buf_puts(out, ", done or not") != 0))
		return -1;
	/* Whom a script waits for is not among its words. */
	if (s->req.op == REQ_READY) {
		request_text(what, sizeof what, &s->req);
		return buf_printf(out, "%s%s", any ? "; " : "  # ", what);
	}
	if (s->why == NULL)
		return 0;
	return buf_printf(out, "%s%s", any ? "; " : "  # ", s->why);
}

static int
put_step(struct buf *out, const struct plan *p, size_t i,
    const struct conf *conf)
{
	const struct step *s = &p->steps[i];

	if (p->n > 1 && buf_printf(out, "%zu ", i + 1) != 0)
		return -1;
	if (step_text(out, s, conf) != 0 ||
	    put_after(out, s) != 0)
		return -1;
	return buf_puts(out, "\n");
}

int
plan_text(struct buf *out, const struct plan *p, const struct conf *conf)
{
	for (size_t i = 0; i < p->n; i++)
		if (put_step(out, p, i, conf) != 0)
			return -1;
	return 0;
}

/* --- Scripts ---------------------------------------------------------------------- */

static int
put_script(struct buf *out, char *const argv[], struct buf *seen)
{
	size_t at = argv != NULL ? script_at(argv) : 0;
	char mark[80];

	if (at == 0)
		return 0;
	snprintf(mark, sizeof mark, "\n%.70s\n", argv[at + 1]);
	if (seen->p != NULL && strstr(seen->p, mark) != NULL)
		return 0;
	if (buf_puts(seen, mark) != 0)
		return -1;
	return buf_printf(out, "\nThe script of %s:\n%s\n", argv[at + 1],
	    argv[at]);
}

int
plan_scripts(struct buf *out, const struct plan *p, const struct conf *conf)
{
	struct buf seen = BUF_INIT(1 << 16);
	int rc = 0;

	for (size_t i = 0; i < p->n && rc == 0; i++) {
		struct command c = { .argv = NULL };

		if (command_build(&c, conf, &p->steps[i].req, NULL) != 0)
			continue;
		rc = put_script(out, c.argv, &seen);
		if (rc == 0)
			rc = put_script(out, c.there, &seen);
		command_free(&c);
	}
	buf_free(&seen);
	return rc;
}
