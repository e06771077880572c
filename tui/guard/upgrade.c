/* Notices a newly installed xendeck, tests it, and changes to it. The installed
 * program is the file that this process's command line would start now. A
 * package may so take the place of a copy in /usr/local. With exec, systemd and
 * Pacemaker see no restart. */
#include "tui/guard/upgrade.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/os/spawn.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/base/mem.h"
#include "tui/term/words.h"

enum { TEST_MS = 120000, RETEST_MS = 30000, COMMAND_MAX = 1 << 20 };

struct upgrade {
	char *conf_file;
	struct words command; /* of this process; empty if it is unknown */
	struct stat running, installed;
	char path[PATH_MAX]; /* of the installed one */
	struct spawn test;
	int64_t due_ms; /* for the test's start, or its end */
	bool passed;
	char trouble[400];
};

struct upgrade *
upgrade_new(const char *conf_file)
{
	struct upgrade *u = x_calloc(1, sizeof *u);
	struct buf line = BUF_INIT(COMMAND_MAX);

	u->conf_file = x_strdup(conf_file);
	u->test = SPAWN_NONE;
	if (conf_file != NULL && stat("/proc/self/exe", &u->running) == 0 &&
	    files_read(&line, "/proc/self/cmdline", NULL) == 0)
		for (size_t at = 0; at < line.len;
		     at += strlen(line.p + at) + 1)
			words_append(&u->command, line.p + at);
	buf_free(&line);
	return u;
}

void
upgrade_free(struct upgrade *u)
{
	if (u == NULL)
		return;
	spawn_end(&u->test);
	words_free(&u->command);
	x_free(u->conf_file);
	x_free(u);
}

/* As a shell would. *st is zeroed if there is none. */
static void
find_installed(char path[PATH_MAX], struct stat *st, const char *name)
{
	const char *folder = strchr(name, '/') == NULL ? getenv("PATH") : NULL;

	while (folder != NULL) {
		size_t n = strcspn(folder, ":");

		snprintf(path, PATH_MAX, "%.*s/%s", (int)n, folder, name);
		if (access(path, X_OK) == 0 && stat(path, st) == 0)
			return;
		folder = folder[n] != '\0' ? folder + n + 1 : NULL;
	}
	snprintf(path, PATH_MAX, "%s", name);
	if (stat(path, st) != 0)
		memset(st, 0, sizeof *st);
}

static bool
is_same_file(const struct stat *a, const struct stat *b)
{
	return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

static bool
is_unchanged(const struct stat *a, const struct stat *b)
{
	return is_same_file(a, b) && a->st_size == b->st_size &&
	    a->st_ctim.tv_sec == b->st_ctim.tv_sec &&
	    a->st_ctim.tv_nsec == b->st_ctim.tv_nsec;
}

/* A missing library or an error in the settings may be corrected later. */
static void
reject(struct upgrade *u, const char *why)
{
	snprintf(u->trouble, sizeof u->trouble,
	    "guard keeps its program, as the new %.150s %.80s. Run xendeck "
	    "config check there, or install xendeck again",
	    u->path, why);
	spawn_end(&u->test);
	u->passed = false;
	u->due_ms = tool_now_ms() + RETEST_MS;
}

static void
begin_test(struct upgrade *u)
{
	u->due_ms = tool_now_ms() + TEST_MS;
	spawn_exec(&u->test,
	    TOOL_ARGV(u->path, "-c", u->conf_file, "config", "check"),
	    SPAWN_QUIET, NULL);
}

/* An empty file exits with 0 too, but prints nothing. */
static void
follow_test(struct upgrade *u)
{
	char first;
	int status;

	if (!spawn_reap(&u->test, &status)) {
		if (tool_now_ms() >= u->due_ms)
			reject(u, "hangs");
	} else if (status != 0 || read(u->test.out, &first, 1) != 1) {
		reject(u, "fails");
	} else {
		spawn_end(&u->test);
		u->passed = true;
		u->trouble[0] = '\0';
	}
}

bool
upgrade_is_ready(struct upgrade *u)
{
	struct stat before = u->installed;

	if (u->command.n == 0)
		return false;
	find_installed(u->path, &u->installed, u->command.v[0]);
	if (!is_unchanged(&before, &u->installed)) {
		/* It may be growing still. */
		spawn_end(&u->test);
		u->passed = false;
		u->due_ms = 0;
	} else if (is_same_file(&u->installed, &u->running)) {
		u->trouble[0] = '\0';
	} else if (u->test.pid != 0) {
		follow_test(u);
	} else if (!u->passed && tool_now_ms() >= u->due_ms) {
		begin_test(u);
	}
	return u->passed;
}

const char *
upgrade_trouble(const struct upgrade *u)
{
	return u->trouble;
}

void
upgrade_exec(struct upgrade *u)
{
	enum { REAP_TRIES = 100, REAP_MS = 10 };

	/* The new program would not know these children. */
	for (int i = 0; i < REAP_TRIES && spawn_reap_ended() > 0; i++)
		tool_sleep(REAP_MS, NULL);
	fflush(NULL);
	execv(u->path, u->command.v);
	reject(u, "cannot be started");
	u->due_ms = INT64_MAX; /* each attempt costs a reload */
}
