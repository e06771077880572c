/* wall and watch: they start the wall screen, which is a program of its own so
 * that nothing that can act is linked into it. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "tui/cli/verb.h"
#include "tui/console/app_wall.h"

#define PROGRAM "xendeck-watch"

/* Beside this program, whatever name it was called by; NULL: not there. */
static char *
beside_us(void)
{
	char self[PATH_MAX], *slash, *path;
	ssize_t n = readlink("/proc/self/exe", self, sizeof self - 1);

	if (n <= 0)
		return NULL;
	self[n] = '\0';
	slash = strrchr(self, '/');
	if (slash == NULL)
		return NULL;
	*slash = '\0';
	path = x_asprintf("%s/" PROGRAM, self);
	if (access(path, X_OK) == 0)
		return path;
	x_free(path);
	return NULL;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call, bool is_unlocked)
{
	static char name[] = PROGRAM, conf[] = "-c", demo[] = "--demo",
	    pair[] = "--demo=pair", ascii[] = "--ascii", theme[] = "--theme";
	static char sandbox[] = "--demo=sandbox", unlocked[] = "--unlocked";
	char **args = x_calloc(call->options.n + 9, sizeof *args);
	char *path = beside_us(), *file = x_strdup(ctx->conf_path);
	char *look = x_strdup(ctx->theme);
	size_t n = 0;

	args[n++] = name;
	if (file != NULL) {
		args[n++] = conf;
		args[n++] = file;
	}
	if (ctx->sandbox)
		args[n++] = sandbox;
	else if (ctx->demo)
		args[n++] = ctx->pair ? pair : demo;
	if (ctx->ascii)
		args[n++] = ascii;
	if (look != NULL) {
		args[n++] = theme;
		args[n++] = look;
	}
	if (is_unlocked)
		args[n++] = unlocked;
	for (size_t i = 0; i < call->options.n; i++)
		args[n++] = call->options.v[i];
	if (path != NULL)
		execv(path, args);
	else
		execvp(PROGRAM, args);
	fprintf(stderr, "xendeck: " PROGRAM " cannot be started: %s; it is "
	    "looked for beside xendeck, then in PATH. Install the xendeck "
	    "package, run `make install`, or copy build/" PROGRAM " there\n",
	    strerror(errno));
	x_free(path);
	x_free(file);
	x_free(look);
	x_free(args);
	return ERR_FAILED;
}

static int
run_wall(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return run(ctx, call, true);
}

static int
run_watch(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return run(ctx, call, false);
}

#define OPTION_PAGE { "--page", "SECONDS", .help = "how long each page is shown" }

const struct verb verb_wall = {
	.name = "wall",
	.title = "Open the wall screen",
	.options = OPTIONS(OPTION_PAGE),
	.help = "open the read-only wall screen",
	.details = "q or Ctrl-C leaves it. For a kiosk, use watch.",
	.search = "dashboard watch",
	.callings = "dashboard, kiosk",
	.examples = "wall",
	.run = run_wall,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.open = app_wall,
	.is_screen = true,
};

const struct verb verb_watch = {
	.name = "watch",
	.title = "Open the wall screen, locked",
	.options = OPTIONS(OPTION_PAGE,
	    { "--quit-key", "KEY", .help = "the one key that ends it" }),
	.help = "open the wall screen locked, for a kiosk",
	.details = "It ignores the keyboard, except for --quit-key, and exits "
	    "on a signal. In the demo, q quits.",
	.examples = "watch --page 15 --quit-key q",
	.run = run_watch,
	.is_screen = true,
};
