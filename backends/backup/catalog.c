/* The repository STORE/CLUSTER/.xendeck has an archive for each version of one
 * text: the configuration without its secrets, after the names as comments.
 * Repositories are only ever added, so a machine that knows few hides none. */
#include "backends/backup/catalog.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#include <utime.h>

#include "backends/os/groupdir.h"
#include "backends/step/files.h"
#include "core/config/conf_print.h"
#include "core/model/backupname.h"
#include "core/xen/progress.h"

#define FOLDER     GROUPDIR_OWN
#define REPOSITORY "# repository "
#define DELETED    "# deleted "
#define RENAMED    "# renamed "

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
		if (strncmp(text, RENAMED, strlen(RENAMED)) == 0)
			repository_add_name(&c->renamed, t,
			    arena_strndup(&t->mem, text + strlen(RENAMED),
				strcspn(text + strlen(RENAMED), "\n")));
		text += strcspn(text, "\n");
	}
}

const char *
catalog_vm(const struct catalog *c, const char *repository, const char *last)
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

/* A VM that the step does not know keeps its line, as it may be lost. */
static void
put_renamed(struct buf *text, const struct catalog *c, struct taskrun *t,
    const char *own)
{
	const struct path_pairs *known = &t->args.backup.renamed;

	for (size_t i = 0; i < c->repositories.n; i++) {
		const char *name = c->repositories.v[i];
		const char *vm =
		    strcmp(name, own) == 0 ? NULL : catalog_vm(c, name, NULL);

		for (size_t k = 0; k < known->n; k++)
			if (strcmp(repository_encode(t, known->v[k].from),
				name) == 0)
				vm = repository_encode(t, known->v[k].to);
		if (vm != NULL)
			buf_printf(text, RENAMED "%s %s\n", name, vm);
	}
}

/* Archives are numbered from 1, as the clock may be wrong. */
static long
newest_number(const struct repository *r)
{
	long newest = 0;

	for (size_t i = 0; i < r->archives.n; i++) {
		const char *name = r->archives.v[i].name;

		if (strspn(name, "0123456789") == 8 &&
		    strtol(name, NULL, 10) > newest)
			newest = strtol(name, NULL, 10);
	}
	return newest;
}

static const char *
archive_of(const struct repository *r, long number)
{
	return repository_archive(r, taskrun_text(r->t, "%08ld", number),
	    "settings");
}

static int
read_newest(struct catalog *c, struct repository *r, struct err *err)
{
	struct buf text = BUF_INIT(TOOL_OUTPUT_MAX);
	int rc = 0;

	if (newest_number(r) > 0)
		rc = repository_run(r,
		    TOOL_ARGV("extract", "--stdout",
			archive_of(r, newest_number(r))),
		    NULL, &text, TOOL_STALL_MS, err);
	catalog_parse(c, r->t, rc == 0 && text.len > 0 ? text.p : "");
	buf_free(&text);
	return rc;
}

int
catalog_fetch(struct catalog *c, struct taskrun *t, const char *cluster,
    struct err *err)
{
	struct repository r;
	int rc;

	catalog_parse(c, t, "");
	if (repository_select(&r, t, cluster, FOLDER, err) != 0 ||
	    repository_lock(&r, true, err) != 0)
		return -1;
	if (repository_refresh(&r, err) == 0)
		rc = read_newest(c, &r, err);
	else
		rc = r.fault == BORG_ABSENT ? 0 : -1;
	repository_close(&r);
	return rc;
}

/* The text that follows this one. */
static const char *
successor(struct catalog *c, struct taskrun *t)
{
	const char *vm = repository_encode(t, t->args.vm);
	const char *own = t->args.backup.repository[0] != '\0' ?
	    repository_encode(t, t->args.backup.repository) :
	    vm;
	const char *result;
	struct repository_names living = { 0 };
	struct buf text;

	repository_add_name(&c->repositories, t, own);
	repository_add_name(&living, t, deletion_of(t, own));
	for (size_t i = 0; i < t->args.backup.deleted_vms.n; i++)
		repository_add_name(&c->deleted, t,
		    repository_encode(t, t->args.backup.deleted_vms.v[i]));
	repository_add_name(&living, t, vm);
	for (size_t i = 0; i < t->args.backup.undeleted_vms.n; i++)
		repository_add_name(&living, t,
		    repository_encode(t, t->args.backup.undeleted_vms.v[i]));
	buf_init(&text, SIZE_MAX / 4);
	for (size_t i = 0; i < c->repositories.n; i++)
		buf_printf(&text, REPOSITORY "%s\n", c->repositories.v[i]);
	for (size_t i = 0; i < c->deleted.n; i++)
		if (!repository_has_name(&living, c->deleted.v[i]))
			buf_printf(&text, DELETED "%s\n", c->deleted.v[i]);
	put_renamed(&text, c, t, own);
	conf_print_public(t->conf, &text);
	result = arena_strdup(&t->mem, text.p);
	buf_free(&text);
	return result;
}

/* The cached text stands for the store's for a day. */
static bool
is_fresh(const struct repository *r)
{
	enum { DAY_S = 86400 };
	struct stat st;

	return stat(repository_cache_file(r, "settings"), &st) == 0 &&
	    llabs(time(NULL) - st.st_mtime) < DAY_S;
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

static int
update(struct repository *r, bool first, struct err *err)
{
	const char *text = repository_read_cache(r, "settings");
	struct catalog c, cached;

	catalog_parse(&cached, r->t, text != NULL ? text : "");
	if (!first && is_fresh(r) &&
	    strcmp(successor(&cached, r->t), cached.text) == 0)
		return 0;
	/* After a failure, the next backup must try again. */
	utime(repository_cache_file(r, "settings"), &(struct utimbuf){ 0, 0 });
	if (prepare(r, err) != 0 || read_newest(&c, r, err) != 0)
		return -1;
	text = successor(c.text[0] != '\0' ? &c : &cached, r->t);
	if (strcmp(text, c.text) != 0 &&
	    repository_run(r,
		TOOL_ARGV("create", "--lock-wait=30",
		    archive_of(r, newest_number(r) + 1), "-"),
		text, NULL, TOOL_STALL_MS, err) != 0)
		return -1;
	utime(repository_cache_file(r, "settings"), NULL);
	return repository_write_cache(r, "settings", text, err);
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

int
catalog_step_get_settings(struct taskrun *t, struct err *err)
{
	const char *file = t->args.file, *cluster = t->args.cluster;
	struct catalog c;
	struct stat st;

	if (lstat(file, &st) == 0)
		return err_set(err, ERR_FAILED, "%s exists already", file);
	if (catalog_fetch(&c, t, repository_encode(t, cluster), err) != 0)
		return -1;
	if (c.text[0] == '\0')
		return err_set(err, ERR_FAILED,
		    "%s has no settings of a cluster called %s",
		    taskrun_store(t), cluster);
	if (files_write(file, c.text, strlen(c.text), err) != 0)
		return -1;
	printf("the settings are in %s; add the password files, and fill in "
	       "each \"REMOVED\"\n",
	    file);
	return 0;
}
