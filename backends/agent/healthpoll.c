/* The one program that the agent starts: a constant script. Its arguments are
 * questions from the host's own definitions, and never from the caller. */
#include "backends/agent/healthpoll.h"

#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/xen/hostsetup.h"

enum { EVERY_MS = 10000, LIMIT_MS = 45000, ARGS_MAX = 1024 };

extern const char health_sh[], needs_sh[], sharemounts_sh[], xllog_sh[];

void
healthpoll_init(struct healthpoll *p)
{
	*p = (struct healthpoll){ .child = SPAWN_NONE };
	buf_init(&p->coming, HOSTSETUP_MAX * 3 / 4);
}

void
healthpoll_free(struct healthpoll *p)
{
	spawn_end(&p->child);
	buf_free(&p->coming);
	x_free(p->text);
	x_free(p->questions);
}

void
healthpoll_ask(struct healthpoll *p, char *questions, bool at_once)
{
	x_free(p->questions);
	p->questions = questions;
	if (!at_once)
		return;
	spawn_end(&p->child);
	p->due = MONO_ZERO;
}

static void
start(struct healthpoll *p, struct mono now)
{
	char *script =
	    x_asprintf("PATH=$PATH:/usr/sbin:/sbin\nexport LC_ALL=C\n%s%s%s%s"
		       "xl_logs\nhealth\nshares_report\nS= needs_report \"$@\"",
		xllog_sh, health_sh, needs_sh, sharemounts_sh);
	char *lines = x_strdup(p->questions != NULL ? p->questions : "");
	const char *argv[ARGS_MAX + 1] = { "sh", "-c", script, "sh" };
	char *rest = lines, *line;
	struct err err;

	for (size_t n = 4;
	     n < ARGS_MAX && (line = strtok_r(rest, "\n", &rest)) != NULL; n++)
		argv[n] = line + 1;
	spawn_reap_ended();
	buf_clear(&p->coming);
	p->began = now;
	p->due = mono_add_ms(now, EVERY_MS);
	spawn_exec(&p->child, argv, SPAWN_QUIET, &err);
	x_free(lines);
	x_free(script);
}

/* n: the result of the last read. */
static const char *
ending_of(ssize_t n)
{
	if (n < 0)
		return "\nlate\tpoll\tyes\n";
	return n > 0 ? "\nhealth\tpoll\twarning it printed too much\n" : "";
}

bool
healthpoll_turn(struct healthpoll *p, struct mono now)
{
	char piece[4096], *text;
	int64_t took_ms;
	ssize_t n;

	if (p->child.pid == 0 && mono_reached(p->due, now))
		start(p, now);
	if (p->child.pid == 0)
		return false;
	do
		n = read(p->child.out, piece, sizeof piece);
	while (n > 0 && buf_add(&p->coming, piece, (size_t)n) == 0);
	took_ms = mono_diff_ms(now, p->began);
	if (n < 0 && took_ms < LIMIT_MS) {
		p->due = mono_add_ms(now, 5 + took_ms / 8);
		return false;
	}
	spawn_end(&p->child);
	p->due = mono_add_ms(now, EVERY_MS);
	text = x_asprintf("%s%s", p->coming.len > 0 ? p->coming.p : "",
	    ending_of(n));
	x_free(p->text);
	p->text = text;
	return true;
}
