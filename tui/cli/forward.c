/* A command takes at most two hops: to a host that answers, and from there to
 * guard's host. */
#include "tui/cli/forward.h"

#include <langinfo.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "tui/session/hanode.h"
#include "tui/session/hop.h"

/* Its value is "host" or "outside". */
#define FORWARDED "XENDECK_FORWARDED_BY"

/* These are about this machine's own files, screen or program. */
static bool
stays(const struct verb *v)
{
	static const struct verb *const local[] = { &verb_init, &verb_trust,
		&verb_host_add, &verb_ha_enable, &verb_ha_disable, &verb_guard,
		&verb_check_config, &verb_convert, &verb_record, &verb_replay,
		&verb_vnc, &verb_complete, &verb_task, &verb_carry_on,
		&verb_ha_node };

	for (size_t i = 0; i < sizeof local / sizeof *local; i++)
		if (v == local[i])
			return true;
	return false;
}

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

/* The history names SUDO_USER as the operator. */
static void
add_program(struct words *out, const struct conf *conf)
{
	const struct passwd *pw = getpwuid(getuid());

	words_append(out, "env");
	add_setting(out, FORWARDED,
	    conf_self(conf) != CONF_NO_HOST ? "host" : "outside");
	add_setting(out, "SUDO_USER",
	    getuid() != 0 && pw != NULL ? pw->pw_name : getenv("SUDO_USER"));
	add_setting(out, "LC_ALL",
	    strcmp(nl_langinfo(CODESET), "UTF-8") == 0 ? "C.UTF-8" : "C");
	add_setting(out, "NO_COLOR", getenv("NO_COLOR"));
	words_append(out, "xendeck");
	if (conf->read_only || conf->clusters[conf_ha_cluster(conf)].read_only)
		words_append(out, "--read-only");
}

static int
run_on(const struct hop *hop, const struct words *line, struct err *err)
{
	struct words all = { 0 };
	bool reads = false;
	int rc;

	add_program(&all, hop->conf);
	for (size_t i = 0; i < line->n; i++) {
		words_append(&all, line->v[i]);
		reads |= globs_match("- --password */dev/stdin", line->v[i]);
	}
	rc = hop_run(hop, (const char *const *)all.v, reads, err);
	words_free(&all);
	return rc;
}

/* A screen follows guard when its host is lost. */
static int
follow_guard(const struct verb *v, const struct conf *conf,
    const struct words *line)
{
	bool is_screen =
	    (v == &verb_console || v == &verb_watch) && isatty(STDOUT_FILENO);
	struct err err = { 0 };
	struct hop hop = { conf, .is_screen = is_screen,
		.is_urgent = v->works_alone };

	warn_of_edits(conf);
	while (hop_find(&hop, &err) == 0) {
		int rc;

		if (conf->hosts[hop.host].is_self)
			return -1;
		if ((rc = run_on(&hop, line, &err)) >= 0)
			return rc;
		if (!is_screen || err.kind != ERR_UNKNOWN)
			break;
		/* Its last screen and its mouse modes are still on. */
		printf("\033cLost %s. Looking for guard ...\n",
		    conf->hosts[hop.host].name);
		sleep(1);
	}
	if (v->works_alone) {
		fprintf(stderr,
		    "xendeck: guard's host is unreachable; continuing on this "
		    "machine\n");
		return -1;
	}
	return verb_alarms_cannot_start(verb_fail(&err), (int)line->n, line->v);
}

int
forward_command(const struct verb *v, const struct verb_ctx *ctx,
    const struct words *line, char **file)
{
	const char *by = getenv(FORWARDED);
	bool arrived = by != NULL && strcmp(by, "host") == 0;
	struct conf conf;
	int rc = -1;

	*file = by != NULL ? hanode_file() : NULL;
	unsetenv(FORWARDED);
	if (arrived || ctx->demo || ctx->hosts != NULL || stays(v))
		return -1;
	conf_init(&conf);
	if (read_quietly(&conf, *file != NULL ? *file : ctx->conf_path) &&
	    (*file == NULL || conf_self(&conf) != CONF_NO_HOST))
		rc = follow_guard(v, &conf, line);
	conf_free(&conf);
	return rc;
}
