/* The repository STORE/CLUSTER/.xendeck has an archive for each version of one
 * text: the configuration without its secrets, after the names as comments.
 * Repositories are only ever added, so a machine that knows few hides none.
 * A machine's first text names the archive whose settings it replaces, since
 * after a disaster those are the ones that count.
 * The cache file "untold" has the renames that the store has missed. */
#include "backends/repository/catalog.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utime.h>

#include "backends/os/clock.h"
#include "backends/os/groupdir.h"
#include "backends/pool/hostshell.h"
#include "backends/repository/keycopy.h"
#include "backends/repository/successor.h"
#include "backends/step/files.h"
#include "core/base/str.h"
#include "core/config/conf_print.h"
#include "core/model/backupname.h"
#include "core/xen/progress.h"

#define FOLDER     GROUPDIR_OWN
#define REPOSITORY "# repository "
#define DELETED    "# deleted "
#define RENAMED    "# renamed "
#define REPLACED   "# replaced "
#define TOLD       "# told "
#define BEFORE     "# --- The settings before a new machine replaced them ---\n"

/* How long a store may delay a rename or a deletion. */
enum { RECORD_MS = 20000 };

/* A name becomes part of a path, so it must be as repository_encode made it. */
static void
take_name(struct repository_names *names, struct taskrun *t, const char *line,
    const char *lead)
{
	const char *name;

	if (strncmp(line, lead, strlen(lead)) != 0)
		return;
	line += strlen(lead);
	name = arena_strndup(&t->mem, line, strcspn(line, "\n"));
	if (name[0] != '\0' &&
	    strcmp(name, repository_encode(t, repository_decode(t, name))) == 0)
		repository_add_name(names, t, name);
}

void
catalog_parse(struct catalog *c, struct taskrun *t, const char *text)
{
	*c = (struct catalog){ .text = arena_strdup(&t->mem, text) };
	for (; *text == '#'; text += strspn(text, "\n")) {
		take_name(&c->repositories, t, text, REPOSITORY);
		take_name(&c->deleted, t, text, DELETED);
		take_name(&c->replaced, t, text, REPLACED);
		if (strncmp(text, RENAMED, strlen(RENAMED)) == 0)
			repository_add_name(&c->renamed, t,
			    arena_strndup(&t->mem, text + strlen(RENAMED),
				strcspn(text + strlen(RENAMED), "\n")));
		if (str_after(text, TOLD) != NULL)
			c->told_ms = strtoll(text + strlen(TOLD), NULL, 10);
		text += strcspn(text, "\n");
	}
}

static const char *
name_of(const struct catalog *c, const char *repository, const char *last)
{
	size_t n = strlen(repository);

	for (size_t i = 0; i < c->renamed.n; i++)
		if (strncmp(c->renamed.v[i], repository, n) == 0 &&
		    c->renamed.v[i][n] == ' ')
			return c->renamed.v[i] + n + 1;
	return last;
}

static const char *
deletion_of(struct taskrun *t, const char *repository)
{
	return repository_encode(t,
	    taskrun_text(t, "%s" BACKUPNAME_REPOSITORY,
		repository_decode(t, repository)));
}

bool
catalog_is_deleted(const struct catalog *c, struct taskrun *t,
    const char *repository, const char *vm)
{
	return repository_has_name(&c->deleted, vm) ||
	    repository_has_name(&c->deleted, deletion_of(t, repository));
}

const char *
catalog_vm(const struct catalog *c, struct taskrun *t, const char *repository,
    const char *last)
{
	const char *vm = name_of(c, repository, last);

	if (!repository_has_name(&c->deleted, deletion_of(t, repository)))
		return vm;
	for (size_t i = 0; i < c->repositories.n; i++) {
		const char *other = c->repositories.v[i];

		if (str_same(name_of(c, other, NULL),
			vm[0] != '\0' ? vm : repository) &&
		    !repository_has_name(&c->deleted, deletion_of(t, other)))
			return taskrun_text(t, "%s..1", repository);
	}
	return vm;
}

/* --- Changes --- */

static void
drop_name(struct repository_names *names, const char *name)
{
	size_t kept = 0;

	for (size_t i = 0; i < names->n; i++)
		if (strcmp(names->v[i], name) != 0)
			names->v[kept++] = names->v[i];
	names->n = kept;
}

/* NULL: the name in its last backup holds. */
static void
set_name(struct catalog *c, struct taskrun *t, const char *repository,
    const char *vm)
{
	drop_name(&c->renamed,
	    taskrun_text(t, "%s %s", repository, name_of(c, repository, "")));
	if (vm == NULL)
		return;
	repository_add_name(&c->renamed, t,
	    taskrun_text(t, "%s %s", repository, vm));
	drop_name(&c->deleted, vm);
}

/* A VM that the step does not know keeps its lines, as it may be lost. */
static void
apply_names(struct catalog *c, struct taskrun *t)
{
	const struct backup_args *a = &t->args.backup;

	for (size_t i = 0; i < a->deleted_vms.n; i++)
		repository_add_name(&c->deleted, t,
		    repository_encode(t, a->deleted_vms.v[i]));
	for (size_t i = 0; i < a->undeleted_vms.n; i++)
		drop_name(&c->deleted,
		    repository_encode(t, a->undeleted_vms.v[i]));
	for (size_t i = 0; i < a->renamed.n; i++)
		set_name(c, t, repository_encode(t, a->renamed.v[i].from),
		    repository_encode(t, a->renamed.v[i].to));
}

static const char *
own_repository(struct taskrun *t)
{
	return repository_encode(t,
	    t->args.backup.repository[0] != '\0' ? t->args.backup.repository :
						   t->args.vm);
}

/* A backup takes hours, so the store may know newer names than its plan. */
static void
apply_backup(struct catalog *c, struct taskrun *t)
{
	const char *own = own_repository(t);
	bool outdated = t->args.backup.planned_ms < c->told_ms &&
	    c->told_ms <= clock_wall_ms();

	repository_add_name(&c->repositories, t, own);
	if (!outdated || repository_has_name(&c->deleted, deletion_of(t, own)))
		set_name(c, t, own, NULL);
	if (!outdated)
		apply_names(c, t);
	drop_name(&c->deleted, deletion_of(t, own));
	drop_name(&c->deleted, repository_encode(t, t->args.vm));
}

static void
apply_command(struct catalog *c, struct taskrun *t)
{
	if (t->args.backup.renamed.n > 0)
		repository_add_name(&c->repositories, t, own_repository(t));
	apply_names(c, t);
	c->told_ms = clock_wall_ms();
}

static const char *
text_of(const struct catalog *c, struct taskrun *t)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	const char *result;

	for (size_t i = 0; i < c->repositories.n; i++)
		buf_printf(&text, REPOSITORY "%s\n", c->repositories.v[i]);
	for (size_t i = 0; i < c->deleted.n; i++)
		buf_printf(&text, DELETED "%s\n", c->deleted.v[i]);
	for (size_t i = 0; i < c->repositories.n; i++) {
		const char *name = c->repositories.v[i];
		const char *vm = name_of(c, name, NULL);

		if (vm != NULL)
			buf_printf(&text, RENAMED "%s %s\n", name, vm);
	}
	for (size_t i = 0; i < c->replaced.n; i++)
		buf_printf(&text, REPLACED "%s\n", c->replaced.v[i]);
	if (c->told_ms != 0)
		buf_printf(&text, TOLD "%lld\n", (long long)c->told_ms);
	conf_print_public(t->conf, &text);
	result = arena_strdup(&t->mem, text.p);
	buf_free(&text);
	return result;
}

/* --- The cache and the store --- */

static void
read_cached(struct catalog *c, const struct repository *r, const char *file)
{
	const char *text = repository_read_cache(r, file);

	catalog_parse(c, r->t, text != NULL ? text : "");
}

static void
add_untold(struct catalog *c, const struct repository *r)
{
	struct catalog untold;

	read_cached(&untold, r, "untold");
	if (untold.told_ms <= c->told_ms)
		return;
	for (size_t i = 0; i < untold.repositories.n; i++) {
		const char *name = untold.repositories.v[i];

		set_name(c, r->t, name, name_of(&untold, name, NULL));
	}
	c->told_ms = untold.told_ms;
}

void
catalog_recall(struct catalog *c, struct taskrun *t, const char *cluster)
{
	struct repository r;

	catalog_parse(c, t, "");
	if (repository_select(&r, t, cluster, FOLDER, NULL) != 0)
		return;
	read_cached(c, &r, "settings");
	add_untold(c, &r);
}

/* Archives are numbered from 1, as the clock may be wrong. A server can forge
 * unencrypted ones, so a successor's count first. */
static long
newest_number(const struct repository *r)
{
	long newest = 0, earlier = 0;

	for (size_t i = 0; i < r->archives.n; i++) {
		const char *name = r->archives.v[i].name;
		long *most = str_same(successor_locate(r, name), r->location) ?
		    &newest :
		    &earlier;

		if (strspn(name, "0123456789") == 8 &&
		    strtol(name, NULL, 10) > *most)
			*most = strtol(name, NULL, 10);
	}
	return newest > 0 ? newest : earlier;
}

static const char *
archive_of(const struct repository *r, long number)
{
	return repository_archive(r, taskrun_text(r->t, "%08ld", number),
	    "settings");
}

/* For number 0, an empty one. */
static int
read_archive(struct catalog *c, struct repository *r, long number,
    struct err *err)
{
	struct buf text = BUF_INIT(TOOL_OUTPUT_MAX);
	int rc = 0;

	if (number > 0)
		rc = repository_run(r,
		    TOOL_ARGV("extract", "--stdout", archive_of(r, number)),
		    NULL, &text, TOOL_STALL_MS, err);
	catalog_parse(c, r->t, rc == 0 && text.len > 0 ? text.p : "");
	buf_free(&text);
	return rc;
}

/* What follows the names. */
static const char *
settings_of(const char *text)
{
	while (*text == '#')
		text = str_next_line(text);
	return text;
}

/* Appends the replaced settings as comments, the last ones first. */
static int
add_replaced(struct catalog *c, struct repository *r, struct err *err)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc = 0;

	buf_puts(&text, c->text);
	for (size_t i = c->replaced.n; rc == 0 && i-- > 0;) {
		struct catalog old;

		if (!repository_has(r, c->replaced.v[i], "settings"))
			continue;
		rc = read_archive(&old, r, strtol(c->replaced.v[i], NULL, 10),
		    err);
		buf_puts(&text, "\n" BEFORE);
		for (const char *s = settings_of(old.text); *s != '\0';
		     s = str_next_line(s))
			buf_printf(&text, "# %.*s\n", (int)strcspn(s, "\n"), s);
	}
	c->text = arena_strdup(&r->t->mem, text.len > 0 ? text.p : "");
	buf_free(&text);
	return rc;
}

static int
fetch(struct catalog *c, struct taskrun *t, const char *cluster,
    bool with_replaced, struct err *err)
{
	struct repository r;
	int rc;

	catalog_parse(c, t, "");
	if (repository_select(&r, t, cluster, FOLDER, err) != 0 ||
	    repository_lock(&r, true, err) != 0)
		return -1;
	if (repository_refresh(&r, err) == 0)
		rc = read_archive(c, &r, newest_number(&r), err);
	else
		rc = r.fault == BORG_ABSENT ? 0 : -1;
	if (rc == 0 && with_replaced)
		rc = add_replaced(c, &r, err);
	add_untold(c, &r);
	repository_close(&r);
	return rc;
}

int
catalog_fetch(struct catalog *c, struct taskrun *t, const char *cluster,
    struct err *err)
{
	return fetch(c, t, cluster, false, err);
}

/* The cached text stands for the store's for a day. */
static bool
is_fresh(const struct repository *r)
{
	enum { DAY_S = 86400 };
	struct stat st;

	return stat(repository_cache_file(r, "settings"), &st) == 0 &&
	    llabs(clock_wall_s() - st.st_mtime) < DAY_S;
}

/* A backup has just reached the store, so a catalog that is missing is lost. */
static int
prepare(struct repository *r, struct err *err)
{
	if (repository_prepare(r, err) == 0)
		return 0;
	if (r->fault != BORG_ABSENT || !repository_is_known(r))
		return -1;
	unlink(repository_cache_file(r, "location"));
	unlink(repository_cache_file(r, "index"));
	return repository_prepare(r, err);
}

/* The repository has just been listed. */
static int
change(struct repository *r, void (*apply)(struct catalog *, struct taskrun *),
    struct err *err)
{
	const char *stored, *text;
	struct catalog c, untold;

	if (read_archive(&c, r, newest_number(r), err) != 0)
		return -1;
	stored = c.text;
	if (stored[0] == '\0')
		read_cached(&c, r, "settings");
	add_untold(&c, r);
	apply(&c, r->t);
	if (stored[0] != '\0' && repository_read_cache(r, "settings") == NULL &&
	    strcmp(settings_of(text_of(&c, r->t)), settings_of(stored)) != 0)
		repository_add_name(&c.replaced, r->t,
		    taskrun_text(r->t, "%08ld", newest_number(r)));
	text = text_of(&c, r->t);
	if (strcmp(text, stored) != 0 &&
	    repository_run(r,
		TOOL_ARGV("create", "--lock-wait=30",
		    taskrun_text(r->t, "%s::%08ld.settings", r->location,
			newest_number(r) + 1),
		    "-"),
		text, NULL, TOOL_STALL_MS, err) != 0)
		return -1;
	read_cached(&untold, r, "untold");
	if (untold.told_ms <= c.told_ms)
		unlink(repository_cache_file(r, "untold"));
	utime(repository_cache_file(r, "settings"), NULL);
	return repository_write_cache(r, "settings", text, err);
}

/* So that after a failure, the next backup tries again. */
static void
expire(const struct repository *r)
{
	utime(repository_cache_file(r, "settings"), &(struct utimbuf){ 0, 0 });
}

static int
update(struct repository *r, bool first, struct err *err)
{
	struct catalog c;
	struct err ignored;

	read_cached(&c, r, "settings");
	add_untold(&c, r);
	apply_backup(&c, r->t);
	if (!first && is_fresh(r) && strcmp(text_of(&c, r->t), c.text) == 0)
		return 0;
	expire(r);
	if (prepare(r, err) != 0 || change(r, apply_backup, err) != 0)
		return -1;
	keycopy_save(r, &ignored); /* the VM's own key reports that store */
	return 0;
}

int
catalog_update(struct taskrun *t, bool first, struct err *err)
{
	struct repository r;
	int rc;

	if (repository_select(&r, t, repository_encode(t, t->args.cluster),
		FOLDER, err) != 0 ||
	    repository_lock(&r, true, err) != 0)
		return -1;
	rc = update(&r, first, err);
	if (rc != 0 && repository_read_cache(&r, "settings") != NULL) {
		err_prefix(err, "restore --all may miss VMs");
		printf(PROGRESS_WARNING " %s\n", err->msg);
	}
	repository_close(&r);
	return rc;
}

/* --- Steps --- */

/* It creates no catalog, because the store may be unmounted. */
static int
record(struct taskrun *t, struct err *err)
{
	struct repository r;
	struct catalog untold;
	int rc = -1;

	if (repository_select(&r, t, repository_encode(t, t->args.cluster),
		FOLDER, err) != 0)
		return -1;
	expire(&r);
	if (t->args.backup.renamed.n > 0) {
		read_cached(&untold, &r, "untold");
		apply_command(&untold, t);
		repository_write_cache(&r, "untold", text_of(&untold, t), NULL);
	}
	if (repository_lock(&r, true, err) == 0 &&
	    repository_refresh(&r, err) == 0 &&
	    repository_encrypt(&r, err) == 0)
		rc = change(&r, apply_command, err);
	else if (r.fault == BORG_ABSENT)
		err_set(err, ERR_FAILED, "%s is missing", r.location);
	repository_close(&r);
	return rc;
}

/* It writes nothing but its error. */
static void
record_apart(void *arg, int fd)
{
	struct err err;

	signal(SIGPIPE, SIG_IGN);
	if (record(arg, &err) != 0)
		spawn_tell(fd, err.msg, strlen(err.msg));
	hostshell_end_all();
}

/* A child does the work, since a dead mount blocks every call on it. `name` is
 * a VM whose backup would catch up. */
int
catalog_step_record(struct taskrun *t, struct err *err)
{
	struct buf cause = BUF_INIT(TOOL_OUTPUT_MAX);
	struct tool child = TOOL_NONE;
	struct err why;
	int rc;

	child.name = taskrun_store(t);
	child.stall_ms = RECORD_MS;
	rc = spawn_fork(&child.child, record_apart, t, &why);
	if (rc == 0)
		rc = tool_finish(&child, &cause, &why);
	if (rc == 0 && cause.len > 0)
		rc = err_set(&why, ERR_FAILED, "%s", cause.p);
	tool_free(&child);
	buf_free(&cause);
	if (rc == 0)
		return 0;
	return err_set(err, ERR_FAILED,
	    "%.250s. The next backup to this store updates its records; to do "
	    "that now, run: xendeck backup create %s --store %s",
	    why.msg, t->args.name[0] != '\0' ? t->args.name : "VM",
	    taskrun_store_name(t));
}

int
catalog_step_get_settings(struct taskrun *t, struct err *err)
{
	const char *file = t->args.file, *cluster = t->args.cluster;
	struct catalog c;
	struct stat st;

	if (lstat(file, &st) == 0)
		return err_set(err, ERR_FAILED, "%s exists already", file);
	if (fetch(&c, t, repository_encode(t, cluster), true, err) != 0)
		return -1;
	if (c.text[0] == '\0')
		return err_set(err, ERR_FAILED,
		    "%s has no settings of a cluster called %s",
		    taskrun_store(t), cluster);
	if (files_write(file, c.text, strlen(c.text), err) != 0)
		return -1;
	printf("the settings are in %s; add the password files%s%s\n", file,
	    strstr(c.text, "\"REMOVED\"") != NULL ?
		", and fill in each \"REMOVED\"" :
		"",
	    strstr(c.text, BEFORE) != NULL ?
		". Those of earlier machines follow them, as comments" :
		"");
	return 0;
}
