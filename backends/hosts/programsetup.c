/* The survey and the steps that give the hosts xendeck and xendeck-agent. Every
 * file passes through this machine, so the hosts need not reach each other. */
#include "backends/hosts/programsetup.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/hosts/hostupdate.h"
#include "backends/hosts/servercall.h"
#include "backends/step/files.h"
#include "core/base/cksum.h"
#include "core/base/mem.h"
#include "core/base/str.h"

enum {
	FILE_MAX = 256 << 20,
	BUILD_S = 4 * 60 * 60,
	/* A build may first wait for an earlier one. */
	BUILD_STALL_MS = 2 * BUILD_S * 1000 + TOOL_STALL_MS,
};

#define SOURCE_ARCHIVE "source-" XENDECK_VERSION ".tar.gz"
#define INCOMING       "/var/cache/xendeck-build/incoming.deb"

static const char self_link[] = "/proc/self/exe";

/* --- Sending files --- */

/* Runs an operation with the data as its input. path, unless NULL, and the
 * data's checksum are its arguments. */
static const char *
send_data(struct arena *mem, struct hostexec to, const char *operation,
    const char *path, const struct buf *data, struct err *err)
{
	char sum[CKSUM_TEXT];

	cksum_text(sum, data->p, data->len);
	return servercall_with(mem, to,
	    path != NULL ? TOOL_ARGV(operation, path, sum) :
			   TOOL_ARGV(operation, sum),
	    data->p, data->len, err);
}

static const char *
send_file(struct arena *mem, struct hostexec to, const char *operation,
    const char *path, const char *file, struct err *err)
{
	struct buf data = BUF_INIT(FILE_MAX);
	const char *answer = NULL;

	if (files_read(&data, file, err) == 0)
		answer = send_data(mem, to, operation, path, &data, err);
	buf_free(&data);
	return answer;
}

/* --- This machine's files --- */

static int
describe_file(struct programs_file *f, const char *path, struct arena *mem,
    struct err *err)
{
	struct buf data = BUF_INIT(FILE_MAX);
	char real[PATH_MAX], sum[CKSUM_TEXT];
	int rc;

	if (realpath(path, real) == NULL)
		return files_fail("read", path, err);
	if ((rc = files_read(&data, real, err)) == 0) {
		cksum_text(sum, data.p, data.len);
		f->path = arena_strdup(mem, real);
		f->sum = arena_strdup(mem, sum);
	}
	buf_free(&data);
	return rc;
}

/* Takes the first of the paths that exists. A relative one begins in the folder
 * of this program. */
static int
find_file(struct programs_file *f, const char *self, const char *const *paths,
    struct arena *mem, struct err *err)
{
	int folder = (int)(str_base_name(self) - self), rc = 0;

	for (; rc == 0 && f->path == NULL && *paths != NULL; paths++) {
		char *path = x_asprintf("%.*s%s", **paths == '/' ? 0 : folder,
		    self, *paths);

		if (access(path, F_OK) == 0)
			rc = describe_file(f, path, mem, err);
		x_free(path);
	}
	return rc;
}

/* One that an earlier installation has left must not reach the hosts. */
static bool
is_current_agent(const char *path)
{
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	bool current =
	    tool_run(TOOL_ARGV(path, "--version"), NULL, &out, 0, NULL) == 0 &&
	    str_begins(out.p, "xendeck-agent " XENDECK_VERSION ",");

	buf_free(&out);
	return current;
}

/* In the build folder they are beside this program. */
static int
find_own_files(struct programs *g, struct arena *mem, struct err *err)
{
	struct programs_file *agent = &g->own[PROGRAM_AGENT];
	const char *self;

	if (describe_file(&g->own[PROGRAM_XENDECK], self_link, mem, err) != 0)
		return -1;
	self = g->own[PROGRAM_XENDECK].path;
	if (find_file(agent, self,
		TOOL_ARGV("xendeck-agent", "../sbin/xendeck-agent"), mem,
		err) != 0 ||
	    find_file(&g->source, self,
		TOOL_ARGV(SOURCE_ARCHIVE, "../share/xendeck/" SOURCE_ARCHIVE,
		    XENDECK_DATADIR "/xendeck/" SOURCE_ARCHIVE),
		mem, err) != 0)
		return -1;
	if (agent->path != NULL && !is_current_agent(agent->path))
		*agent = (struct programs_file){ NULL, NULL };
	if (g->source.path != NULL)
		g->source_id = arena_strndup(mem, g->source.sum,
		    strcspn(g->source.sum, " "));
	return 0;
}

/* --- The survey --- */

static int
try_file(struct hostsetup *trial, struct hostexec to, const char *operation,
    const char *file, struct arena *mem, struct err *err)
{
	const char *answer = send_file(mem, to, operation, NULL, file, err);

	if (answer == NULL)
		return err_prefix(err, "cannot try %.150s",
		    str_base_name(file));
	hostsetup_read(trial, mem, answer, strlen(answer));
	if (hostsetup_get(trial, "offer", "sum") == NULL)
		return err_set(err, ERR_FAILED,
		    "%s gave no result for the trial of %.150s", to.host,
		    str_base_name(file));
	return 0;
}

static int
survey_host(const struct programs *g, struct programs_host *x,
    struct hostexec to, struct arena *mem, struct err *err)
{
	if (servercall_facts(&x->server, mem, to, TOOL_ARGV("programs_survey"),
		err) != 0)
		return -1;
	x->trials = arena_array(mem, g->npackages, sizeof *x->trials);
	if (!server_is_supported(&x->server))
		return 0;
	for (size_t i = 0; i < g->npackages; i++)
		if (try_file(&x->trials[i], to, "programs_try_package",
			g->packages[i].path, mem, err) != 0)
			return -1;
	for (enum program k = 0; k < PROGRAM_COUNT; k++)
		if (g->own[k].path != NULL && programs_need_trial(g, x, k) &&
		    try_file(&x->supply[k].trial, to, "programs_try",
			g->own[k].path, mem, err) != 0)
			return -1;
	return 0;
}

int
programsetup_survey(struct programs *g, const struct conf *conf,
    struct arena *mem, struct err *err)
{
	for (size_t i = 0; i < g->npackages; i++)
		if (describe_file(&g->packages[i], g->packages[i].path, mem,
			err) != 0)
			return -1;
	if (g->n > 0 && find_own_files(g, mem, err) != 0)
		return -1;
	for (struct programs_host *x = g->hosts; x < g->hosts + g->n; x++)
		if (survey_host(g, x, HOSTEXEC_AT(conf, x->host), mem, err) !=
		    0)
			return -1;
	return 0;
}

/* --- Steps --- */

static int
call(struct taskrun *t, const char *const *words, struct err *err)
{
	return servercall(t, t->args.host, words, err) != NULL ? 0 : -1;
}

static int
copy(struct taskrun *t, const char *file, const char *path, struct err *err)
{
	const char *answer = send_file(&t->mem, HOSTEXEC_OF(t, t->args.host),
	    "programs_put", path, file, err);

	return answer != NULL ? 0 : -1;
}

int
programsetup_copy_xendeck(struct taskrun *t, struct err *err)
{
	char self[PATH_MAX];
	const char *wall;

	if (realpath(self_link, self) == NULL)
		return files_fail("read", self_link, err);
	if (copy(t, self, "/usr/local/bin/xendeck", err) != 0)
		return -1;
	wall = taskrun_text(t, "%s-watch", self);
	if (access(wall, R_OK) != 0)
		return 0;
	return copy(t, wall, "/usr/local/bin/xendeck-watch", err);
}

/* Copies `file`. */
static int
copy_agent(struct taskrun *t, struct err *err)
{
	return copy(t, t->args.file, "/usr/local/sbin/xendeck-agent", err);
}

static int
link_agent(struct taskrun *t, struct err *err)
{
	return call(t, TOOL_ARGV("programs_link_agent"), err);
}

/* Builds the packages from the source archive `file`, and keeps them as `id`.
 */
static int
run_build(struct taskrun *t, struct err *err)
{
	struct buf source = BUF_INIT(FILE_MAX);
	char sum[CKSUM_TEXT];
	int rc = files_read(&source, t->args.file, err);

	if (rc == 0)
		rc = hostupdate_install(t, "--no-install-recommends mmdebstrap",
		    err);
	if (rc == 0) {
		cksum_text(sum, source.p, source.len);
		rc = servercall_raw(NULL, HOSTEXEC_OF(t, t->args.host),
		    TOOL_ARGV("programs_build", t->args.id, XENDECK_VERSION,
			taskrun_text(t, "%d", BUILD_S), sum),
		    &source, BUILD_STALL_MS, err);
	}
	buf_free(&source);
	return rc;
}

static int
build(struct taskrun *t, struct err *err)
{
	if (run_build(t, err) == 0)
		return 0;
	return err_prefix(err,
	    "the build failed (to do without it, add --package FILE)");
}

/* The key of the note that a host's build has failed. */
static const char *
failed_build(struct taskrun *t, const char *builder)
{
	return taskrun_text(t, "failed build of %s", builder);
}

/* As build(), but a failure is only a warning: a host works without the agent.
 */
static int
build_agent(struct taskrun *t, struct err *err)
{
	const char *key = failed_build(t, t->args.host);
	struct err why;

	taskrun_forget(t, key);
	if (run_build(t, &why) == 0)
		return 0;
	if (tool_check_cancel(err) != 0)
		return -1;
	printf("warning: cannot build xendeck-agent: %s\n", why.msg);
	return taskrun_note(t, key, why.msg, err);
}

static int
read_package(struct buf *out, struct taskrun *t, struct err *err)
{
	if (t->args.peer[0] == '\0')
		return files_read(out, t->args.file, err);
	return servercall_raw(out, HOSTEXEC_OF(t, t->args.peer),
	    TOOL_ARGV("programs_get_package", t->args.id, t->args.name), NULL,
	    TOOL_STALL_MS, err);
}

/* Installs the package `name`: from `file`, or as `peer` has built it for `id`.
 * What xendeck recommends is for admin machines. The version does not tell for
 * which release a package was built, so it is no reason to skip one. */
static int
install_package(struct taskrun *t, struct err *err)
{
	struct buf package = BUF_INIT(FILE_MAX);
	const char *failure;
	bool sent;

	if (taskrun_recall(t, failed_build(t, t->args.peer), &failure, err) !=
	    0)
		return -1;
	if (failure != NULL) {
		printf(
		    "warning: %s gets no new agent, and works without one. To "
		    "try again, run: xendeck host add %s\n",
		    t->args.host, t->args.host);
		return 0;
	}
	sent = read_package(&package, t, err) == 0 &&
	    send_data(&t->mem, HOSTEXEC_OF(t, t->args.host),
		"programs_put_package", INCOMING, &package, err) != NULL;

	buf_free(&package);
	if (!sent ||
	    hostupdate_install(t,
		"--no-install-recommends --reinstall "
		"--allow-downgrades " INCOMING,
		err) != 0 ||
	    call(t, TOOL_ARGV("programs_confirm", INCOMING), err) != 0)
		return -1;
	if (strcmp(t->args.name, programs_names[PROGRAM_AGENT]) != 0)
		return 0;
	return link_agent(t, err);
}

taskrun_step *
programsetup_find(const char *part)
{
	static const struct {
		const char *name;
		taskrun_step *run;
	} parts[] = {
		{ PROGRAMS_BUILD, build },
		{ PROGRAMS_BUILD_AGENT, build_agent },
		{ PROGRAMS_INSTALL, install_package },
		{ PROGRAMS_COPY_AGENT, copy_agent },
		{ PROGRAMS_PLAIN_AGENT, link_agent },
	};

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
		if (strcmp(parts[i].name, part) == 0)
			return parts[i].run;
	return NULL;
}
