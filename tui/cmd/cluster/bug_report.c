/* bug-report, or doctor --report: writes one text file about the cluster. It
 * runs where it is typed, so that it needs neither guard nor any one host. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "tui/cli/verb.h"
#include "tui/session/wiring.h"

enum { NAME_BYTES = 64 };

/* Returns out. */
static const char *
default_name(char out[NAME_BYTES])
{
	time_t now = clock_wall_s();
	struct tm tm;

	strftime(out, NAME_BYTES, "xendeck-report-%Y%m%d-%H%M%S.txt",
	    localtime_r(&now, &tm));
	return out;
}

static void
write_report(FILE *out, const struct verb_ctx *ctx, const struct conf *conf)
{
	const char *options[5] = { NULL }, **next = options;
	char timeout[NAME_BYTES];

	if (ctx->sandbox) {
		*next++ = "--demo=sandbox";
	} else if (ctx->demo) {
		*next++ = ctx->pair ? "--demo=pair" : "--demo";
	} else if (ctx->hosts != NULL) {
		*next++ = "-H";
		*next++ = ctx->hosts;
	} else if (ctx->conf_path != NULL) {
		*next++ = "-c";
		*next++ = ctx->conf_path;
	}
	if (ctx->timeout_ms > 0) {
		snprintf(timeout, sizeof timeout, "%" PRId64 "ms",
		    ctx->timeout_ms);
		*next++ = "--timeout";
		*next = timeout;
	}
	wiring_bug_report(out, conf, options);
}

/* The console may run on guard's host, so it names the machine. */
static void
print_place(const char *path)
{
	char whole[PATH_MAX], machine[256] = "";

	gethostname(machine, sizeof machine - 1);
	printf("Saved %s on %s. Nothing was sent.\n"
	       "Passwords are left out, but names and addresses are not. Read "
	       "the file before\nyou share it.\n",
	    realpath(path, whole) != NULL ? whole : path, machine);
}

static int
save(const char *path, const struct verb_ctx *ctx, const struct conf *conf,
    struct err *err)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	FILE *out = fd >= 0 ? fdopen(fd, "w") : NULL;
	bool has_failed;

	if (out == NULL) {
		err_set(err, ERR_FAILED,
		    "cannot create %.300s: %s; choose another file with --to",
		    path, strerror(errno));
		if (fd >= 0)
			close(fd);
		return -1;
	}
	fputs("Asking the hosts ...\n", stderr);
	write_report(out, ctx, conf);
	has_failed = ferror(out) != 0;
	if (fclose(out) != 0 || has_failed) {
		unlink(path);
		return err_set(err, ERR_FAILED,
		    "cannot write %.300s; check the free space there", path);
	}
	print_place(path);
	return 0;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	const char *path = verb_call_option(call, "--to");
	char name[NAME_BYTES];
	struct err err = { 0 };
	struct conf conf;
	int rc;

	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc == 0 && ctx->demo)
		write_report(stdout, ctx, &conf);
	else if (rc == 0 &&
	    save(path != NULL ? path : default_name(name), ctx, &conf, &err) !=
		0)
		rc = verb_fail(&err);
	conf_free(&conf);
	return rc;
}

const struct verb verb_bug_report = {
	.name = "bug-report",
	.also = ALSO("doctor --report"),
	.title = "Write a bug report",
	.options = OPTIONS({ "--to", "FILE",
			       .help = "a new file (xendeck-report-TIME.txt)" },
	    { "--report", .help = "doctor --report is this command" }),
	.help = "write a text file for a bug report",
	.details = "It has the settings, the output of doctor, status, health "
		   "and history, and each host's hardware and recent logs. "
		   "Passwords are left out, only you can read the file, and "
		   "nothing is sent. The demo prints the text instead.",
	.search = "support diagnostics logs hardware",
	.examples = "bug-report",
	.run = run,
	.subjects = FOR_CLUSTER,
	.rare = true,
	.spawn = SPAWN_OUTPUT,
	.is_local = true,
};
