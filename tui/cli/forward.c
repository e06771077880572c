/* A command takes at most two hops: to a host that answers, and from there to
 * guard's host. */
#include "tui/cli/forward.h"

#include <langinfo.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/hosts/hastack.h"
#include "tui/call/file_operands.h"
#include "tui/cli/forward_files.h"
#include "tui/console/console.h"
#include "tui/session/adhoc.h"
#include "tui/session/hahosts.h"
#include "tui/session/hanode.h"
#include "tui/session/harevision.h"
#include "tui/session/hop.h"
#include "tui/term/text.h"
#include "tui/term/zone.h"

/* Its value is "host" or "outside". */
#define FORWARDED "XENDECK_FORWARDED_BY"

/* Exit codes with which a screen asks its caller to look for guard again. The
 * second is that of ssh, which every release understands. */
enum { EXIT_MOVED = 75, EXIT_LOST = 255 };

struct forward {
	const struct verb *verb;
	const struct words *line;
	const struct verb_call *call;
	bool has_caller; /* it was typed on another machine */
	bool is_last_hop;
	bool has_moved; /* guard has left this machine's console */
};

static void
ignore(const struct conf_errors *errors)
{
	(void)errors;
}

/* The command reads it again and reports its errors, so no pipe is read. */
static bool
read_quietly(struct conf *conf, const char *file)
{
	char *path = file != NULL ? x_strdup(file) : wiring_conf_path();
	struct stat st;
	bool read = stat(path, &st) == 0 && S_ISREG(st.st_mode) &&
	    wiring_load_conf(&(struct conf_source){ .path = path,
				 .report = ignore },
		conf) == 0;

	x_free(path);
	return read && conf_ha_cluster(conf) != CONF_NO_CLUSTER;
}

char *
forward_discover(const struct verb *v, struct verb_ctx *ctx,
    struct starter *hosts)
{
	struct conf conf;
	size_t members = 0;

	conf_init(&conf);
	if (!v->is_local && verb_conf(ctx, &conf) == 0)
		members = hahosts_discover(hosts, &conf);
	conf_free(&conf);
	if (members == hosts->n)
		return adhoc_write(hosts, NULL);
	/* Guard would act on more hosts than were named, or report on fewer.
	 * Without guard, a start could not see a copy on the others. */
	if (members > 0) {
		fprintf(stderr,
		    "xendeck: warning: this command bypasses the guard of an "
		    "HA cluster, so it is read-only. Give -H exactly its %zu "
		    "hosts\n",
		    members);
		ctx->read_only = true;
	}
	return NULL;
}

/* --- Edits that reach no host --- */

static FILE *
open_stamp(const struct conf *conf, const char *mode)
{
	char *path = x_asprintf("%s.sent", conf->file);
	FILE *f = conf_self(conf) == CONF_NO_HOST ? fopen(path, mode) : NULL;

	x_free(path);
	return f;
}

void
forward_note_settings(const struct verb_ctx *ctx)
{
	struct conf conf;
	FILE *f;

	conf_init(&conf);
	if (read_quietly(&conf, ctx->conf_path) &&
	    (f = open_stamp(&conf, "we")) != NULL) {
		fputs(conf.stamp, f);
		fclose(f);
	}
	conf_free(&conf);
}

static void
warn_of_edits(const struct conf *conf)
{
	FILE *f = open_stamp(conf, "re");
	char stamp[CKSUM_TEXT];

	if (f == NULL)
		return;
	if (fgets(stamp, sizeof stamp, f) != NULL &&
	    strcmp(stamp, conf->stamp) != 0)
		fprintf(stderr,
		    "xendeck: warning: edits to %s do not reach the hosts. Use "
		    "xendeck config set, or edit " CONF_HA_FOLDER
		    " on a host. To end this warning, remove %s.sent\n",
		    conf->file, conf->file);
	fclose(f);
}

/* --- The hop --- */

static void
add_setting(struct words *out, const char *name, const char *value)
{
	char *word = value != NULL ? x_asprintf("%s=%s", name, value) : NULL;

	if (word != NULL)
		words_append(out, word);
	x_free(word);
}

static void
add_zone(struct words *out)
{
	const int64_t now_ms = loop_wall_ms();
	char text[ZONE_TEXT];

	add_setting(out, "TZ", zone_name(text, now_ms));
	snprintf(text, sizeof text, "%d", (int)text_ahead_s(now_ms));
	add_setting(out, ZONE_CALLER, text);
}

/* The history names SUDO_USER as the operator. */
static void
add_program(struct words *out, const struct conf *conf, const char *folder)
{
	const struct passwd *pw = getpwuid(getuid());

	words_append(out, "env");
	add_setting(out, FORWARDED,
	    conf_self(conf) != CONF_NO_HOST ? "host" : "outside");
	add_setting(out, "SUDO_USER",
	    getuid() != 0 && pw != NULL ? pw->pw_name : getenv("SUDO_USER"));
	add_setting(out, "LC_ALL",
	    strcmp(nl_langinfo(CODESET), "UTF-8") == 0 ? "C.UTF-8" : "C");
	add_zone(out);
	add_setting(out, "NO_COLOR", getenv("NO_COLOR"));
	/* A command that reads our terminal gets one for its output too. */
	add_setting(out, "TERM", isatty(STDOUT_FILENO) ? NULL : "dumb");
	add_setting(out, HOPFILES_FOLDER, folder);
	words_append(out, "xendeck");
	if (conf->read_only || conf->clusters[conf_ha_cluster(conf)].read_only)
		words_append(out, "--read-only");
}

static int
serve_files(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct err err = { 0 };

	(void)ctx;
	if (hopfiles_host() == NULL)
		return verb_usage(call->verb, "is for xendeck's own use");
	if (hopfiles_serve(&err) == 0)
		return 0;
	fprintf(stderr, "%s\n", err.msg);
	return ERR_FAILED;
}

/* The host's end of a command's files. It is forwarded as the command is. */
const struct verb verb_ha_files = {
	.name = "ha-files",
	.run = serve_files,
	.reads_input = true,
	.exact = true,
};

/* A host cannot know that this machine's xendeck is newer. */
static void
add_upgrade_advice(struct words *out)
{
	extern const char advise_upgrade_sh[];
	char revision[16];

	snprintf(revision, sizeof revision, "%d", HASTACK_REVISION);
	words_append(out, "sh");
	words_append(out, "-c");
	words_append(out, advise_upgrade_sh);
	words_append(out, HAREVISION_ADVICE);
	words_append(out, revision);
}

/* An older host would refuse the options that only this end needs. */
static int
run_line(const struct forward *f, const struct hop *hop, const char *folder,
    struct err *err)
{
	struct words all = { 0 };
	bool reads = f->verb->reads_input;
	int rc;

	if (f->verb->advises_upgrade && conf_self(hop->conf) == CONF_NO_HOST)
		add_upgrade_advice(&all);
	add_program(&all, hop->conf, folder);
	for (size_t i = 0; i < f->line->n; i++) {
		const char *word = f->line->v[i];

		if (!globs_match("--here --there", word) ||
		    !verb_call_flag(f->call, word))
			words_append(&all, word);
		reads |= globs_match("- --password */dev/stdin", word);
	}
	rc = hop_run(hop, (const char *const *)all.v, reads, err);
	words_free(&all);
	return rc;
}

static int
run_with_files(const struct forward *f, const struct hop *hop, struct err *err)
{
	struct forward_files files = { hop, .call = f->call };
	struct words server = { 0 };
	int rc = 0;

	if (f->has_caller || hopfiles_host() != NULL)
		return run_line(f, hop, getenv(HOPFILES_FOLDER), err);
	add_program(&server, hop->conf, NULL);
	words_append(&server, verb_ha_files.name);
	files.server = (const char *const *)server.v;
	if ((f->verb->is_screen && f->verb->wants_key &&
		f->call->args.n == 0) ||
	    verb_files_wants_key(f->call))
		forward_files_send_keys(&files);
	if (verb_files_are_taken(f->verb))
		rc = forward_files_send(&files, err);
	if (rc == 0)
		rc = run_line(f, hop, hopfiles_folder(files.link), err);
	rc = forward_files_finish(&files, rc, err);
	words_free(&server);
	return rc;
}

/* --- Following guard: these return an exit code, or -1 to run it here --- */

static const struct conf_host *
host_of(const struct hop *hop)
{
	return &hop->conf->hosts[hop->host];
}

/* Keys that were meant for the lost screen must not act on the next one. */
static void
await_any_host(struct hop *hop)
{
	enum { RETRY_S = 2 };
	struct err err;

	printf("Looking for guard; Ctrl-C quits ...\n");
	fflush(stdout);
	sleep(1);
	for (bool is_first = true; hop_find(hop, &err) != 0; is_first = false) {
		if (is_first)
			fprintf(stderr, "xendeck: %s\nStill trying ...\n",
			    err.msg);
		sleep(RETRY_S);
	}
	tcflush(STDIN_FILENO, TCIFLUSH);
}

/* A guard that has moved is alive, so the search waits for a busy host. Only
 * the first machine reconnects, because it has the files. */
static int
run_screen(const struct forward *f, struct hop *hop)
{
	struct err err = { 0 };

	hop->is_brisk = !f->has_moved;
	if (hop_find(hop, &err) != 0)
		return verb_fail(&err);
	while (!host_of(hop)->is_self) {
		int rc;

		hop->is_brisk = true;
		rc = run_with_files(f, hop, &err);
		if (rc < 0 && err.kind != ERR_UNKNOWN)
			return verb_fail(&err);
		if (f->has_caller || (rc >= 0 && rc != EXIT_MOVED))
			return rc >= 0 ? rc : EXIT_LOST;
		/* Its last screen and its mouse modes are still on. */
		if (rc < 0)
			printf("\033cLost %s. The state of the cluster is "
			       "unknown.\n",
			    hop->has_guard ? host_of(hop)->name :
					     "the connection");
		hop->is_brisk = rc < 0;
		await_any_host(hop);
	}
	return -1;
}

static bool
fences_own_host(const struct forward *f, const struct hop *hop)
{
	for (size_t i = 0; f->verb->fences && i < f->call->args.n; i++)
		if (conf_find_host(hop->conf, f->call->args.v[i]) == hop->host)
			return !verb_call_flag(f->call, "--dry-run");
	return false;
}

static bool
await_other_guard(struct hop *hop)
{
	enum { RETRY_S = 3, LIMIT_MS = 300000 };
	struct mono limit = mono_add_ms(loop_now(), LIMIT_MS);
	uint32_t lost = hop->host;

	fprintf(stderr, "Lost %s. Waiting for guard on another host ...\n",
	    host_of(hop)->name);
	while (!mono_reached(limit, loop_now())) {
		if (hop_find(hop, NULL) == 0 && hop->has_guard &&
		    hop->host != lost)
			return true;
		sleep(RETRY_S);
	}
	return false;
}

static int
give_up(const struct forward *f, const struct err *err)
{
	if (!f->verb->works_alone)
		return verb_alarms_cannot_start(verb_fail(err), (int)f->line->n,
		    f->line->v);
	fprintf(stderr,
	    "xendeck: guard's host is unreachable; continuing without it\n");
	return -1;
}

static int
run_command(const struct forward *f, struct hop *hop)
{
	struct err err = { 0 };
	int rc;

	if (hop_find(hop, &err) != 0)
		return give_up(f, &err);
	if (host_of(hop)->is_self)
		return -1;
	hop->is_brisk = fences_own_host(f, hop);
	rc = run_with_files(f, hop, &err);
	if (rc < 0 && hop->is_brisk && await_other_guard(hop)) {
		if (host_of(hop)->is_self)
			return -1;
		hop->is_brisk = false;
		rc = run_with_files(f, hop, &err);
	}
	return rc < 0 ? give_up(f, &err) : rc;
}

static int
follow_guard(const struct forward *f, const struct conf *conf)
{
	struct hop hop = { conf, .is_urgent = f->verb->works_alone };

	warn_of_edits(conf);
	if (f->verb->is_screen && isatty(STDOUT_FILENO))
		return run_screen(f, &hop);
	return run_command(f, &hop);
}

static int
route(const struct forward *f, const char *file)
{
	struct err err = { 0 };
	struct conf conf;
	uint32_t self;
	bool has_ha;
	int rc = -1;

	conf_init(&conf);
	has_ha = read_quietly(&conf, file);
	self = has_ha ? conf_self(&conf) : CONF_NO_HOST;
	if (has_ha && !f->is_last_hop &&
	    (!f->has_caller || self != CONF_NO_HOST))
		rc = follow_guard(f, &conf);
	if (rc < 0 && f->has_caller &&
	    hopfiles_arrive(self != CONF_NO_HOST ? conf.hosts[self].name :
						   "a host",
		&err) != 0) {
		rc = verb_fail(&err);
		if (f->verb->is_screen)
			rc = EXIT_MOVED;
	}
	conf_free(&conf);
	return rc;
}

bool
forward_has_caller(void)
{
	return getenv(FORWARDED) != NULL;
}

int
forward_command(struct verb_ctx ctx, const struct words *line,
    struct verb_call *call, forward_local *run_here)
{
	const char *by = getenv(FORWARDED);
	struct forward f = { call->verb, line, call, .has_caller = by != NULL,
		.is_last_hop = by != NULL && strcmp(by, "host") == 0 };
	bool travels = !ctx.demo && ctx.hosts == NULL && !call->verb->is_local;
	char *file = NULL;
	int rc;

	unsetenv(FORWARDED);
	if (f.has_caller) {
		ctx.conf_path = file = hanode_file();
		zone_arrive(loop_wall_ms());
	}
	do {
		rc = travels ? route(&f, ctx.conf_path) : -1;
		if (rc < 0)
			rc = run_here(ctx, line, call);
		f.has_moved = rc == CONSOLE_MOVED;
	} while (f.has_moved && !f.has_caller);
	if (f.has_moved)
		rc = getenv(HOPFILES_FOLDER) != NULL ? EXIT_MOVED : EXIT_LOST;
	x_free(file);
	return rc;
}
