/* Runs a shell command for the console, in a child process. A report reads the
 * child's copy of the session. A spawned command is a new xendeck on the same
 * configuration, with its own connections. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tui/console/app_report.h"
#include "tui/console/command_words.h"
#include "tui/console/console_int.h"
#include "tui/session/session.h"

/* Adds the whole command line of a spawned command, and a NULL. */
static void
spawn_words(struct words *out, const struct console *c)
{
	char program[PATH_MAX];

	words_add(out,
	    realpath("/proc/self/exe", program) != NULL ? program : "xendeck");
	if (c->o->session->conf.sim.sandbox) {
		words_add(out, "--demo=sandbox");
	} else if (c->o->demo) {
		words_add(out,
		    c->o->session->conf.sim.pair ? "--demo=pair" : "--demo");
	} else {
		words_add(out, "-c");
		words_add(out, c->o->session->conf.file);
	}
	if (c->o->read_only)
		words_add(out, "--read-only");
	command_cut(out, c->app.model, c->app.report);
}

static void
in_child(void *arg, int fd)
{
	struct console *c = arg;
	const struct verb *v = c->app.fx.report;
	struct words line = { 0 };
	struct verb_call call;

	dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
	dup2(fd, STDOUT_FILENO);
	dup2(fd, STDERR_FILENO);
	if (v->report != NULL) {
		c->o->session->frozen = true;
		if (command_read(&c->app, &call, v,
			c->app.report + strlen(v->name)))
			v->report(c->o->session, &call);
	} else {
		close(fd);
		spawn_words(&line, c);
		execvp(line.v[0], line.v);
		printf("Cannot start %s: %s\n", line.v[0], strerror(errno));
	}
	fflush(stdout);
}

static void
ended(void *arg, const void *data, size_t n, bool ok)
{
	static const char lost[] = "The output could not be read.";
	struct console *c = arg;

	app_report_came(&c->app, ok ? data : lost, ok ? n : strlen(lost));
	c->dirty = true;
}

void
console_report(struct console *c)
{
	const struct verb *v = c->app.fx.report;
	const struct session *s = c->o->session;
	struct words line = { 0 };
	struct err err = { 0 };

	/* From a rehearsal, it would reach the real hosts. */
	if (s == NULL || (v->report == NULL && s->conf.rehearsal)) {
		app_say(&c->app, STYLE_WARN, "Run that in a shell: xendeck %s",
		    c->app.report);
	} else if (v->spawn == SPAWN_TERMINAL) {
		spawn_words(&line, c);
		console_lend(c, (const char *const *)line.v);
		words_free(&line);
	} else if (wiring_beside_start(c->reporter, in_child, c, ended, c,
		       &err) == 0) {
		app_report_started(&c->app);
	} else {
		command_say(&c->app, &err);
	}
}
