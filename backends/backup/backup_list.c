/* The backups' part of the inventory. A cached index is shown only for a
 * repository that was just seen in the store; for any other, borg is asked. */
#include <stdio.h>
#include <string.h>

#include "backends/backup/backup_browse.h"
#include "backends/backup/backup_ls.h"
#include "backends/backup/backups.h"
#include "backends/backup/manifest.h"
#include "backends/backup/permits.h"
#include "core/storage/backup.h"

static void
print_error(const struct err *err)
{
	printf("\terror\t%.*s\n", (int)strcspn(err->msg, "\n"), err->msg);
}

/* The backup that was asked for, else the last good one; or NULL. */
static const char *
chosen_id(const struct repository *r)
{
	const char *id = taskrun_has(r->t, "backup") ?
	    taskrun_arg(r->t, "backup") :
	    repository_last_good(r);

	for (size_t i = 0; i < r->nbackups; i++)
		if (strcmp(r->backups[i].id, id) == 0)
			return id;
	return NULL;
}

static void
print_files(struct repository *r, const char *names, const char *id)
{
	struct err err;

	printf("\tchosen\t%s\t%s\n", names, id);
	if (backup_ls(r, id, &err) != 0)
		print_error(&err);
}

static void
print_manifest(struct repository *r, const char *names, const char *id)
{
	struct buf text;
	struct err err;

	buf_init(&text, MANIFEST_MAX);
	if (repository_read_manifest(r, id, &text, &err) != 0) {
		err_prefix(&err, "cannot read backup %s", id);
		print_error(&err);
	} else if (text.len > 0) {
		printf("\tchosen\t%s\t%s\n", names, id);
		for (const char *s = text.p; *s != '\0';) {
			size_t n = strcspn(s, "\n");

			printf("\t%.*s\n", (int)n, s);
			s += n + (s[n] == '\n');
		}
	}
	buf_free(&text);
}

static int
check_readable(const struct repository *r, struct err *err)
{
	struct taskrun *t = r->t;

	if (r->location[0] == '/' &&
	    permits_check_read(t, taskrun_store(t),
		taskrun_text(t, "%s/config", r->location), err) != 0)
		return -1;
	return permits_check_read(t,
	    taskrun_text(t, "%s/backup-cache", t->state),
	    repository_cache_file(r, "index"), err);
}

/* Whether there is an index to show. A running backup locks borg; that is an
 * error only if the cache cannot stand in. */
static bool
find_index(struct repository *r, bool cache_will_do)
{
	struct err err;

	if (check_readable(r, &err) != 0) {
		print_error(&err);
		return false;
	}
	if ((cache_will_do && repository_load(r)) ||
	    repository_refresh(r, &err) == 0 ||
	    (r->fault == BORG_LOCKED && repository_load(r)))
		return true;
	if (r->fault != BORG_ABSENT || repository_is_known(r))
		print_error(&err);
	return false;
}

static void
print_chosen(struct repository *r, const char *cluster, const char *vm)
{
	const char *names = taskrun_text(r->t, "%s\t%s", cluster, vm);
	const char *wanted = taskrun_arg(r->t, "backups"), *id = chosen_id(r);

	if (id != NULL && strcmp(wanted, "manifest") == 0)
		print_manifest(r, names, id);
	else if (id != NULL && strcmp(wanted, "files") == 0)
		print_files(r, names, id);
}

/* Returns the VM's name in the newest backup, if it had been renamed; or "". */
static const char *
list_repository(struct repository *r, const char *cluster, const char *vm,
    bool cache_will_do)
{
	const char *then = "";

	if (!find_index(r, cache_will_do)) {
		r->nbackups = 0;
		return then;
	}
	for (size_t i = 0; i < r->nbackups; i++) {
		const struct repository_backup *b = &r->backups[i];

		then = repository_decode(r->t, b->vm);
		printf("\tbackup\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%.*s\n", cluster,
		    vm, b->id, b->kb, b->consistency,
		    repository_result(r, b->id, "verified"),
		    repository_result(r, b->id, "tested"),
		    (int)strcspn(then, "\t\n"), then);
	}
	return then;
}

/* Only the store knows the repository of a VM that was renamed and then lost.
 */
static int
list_cluster(struct taskrun *t, const char *cluster, struct err *err)
{
	const char *encoded = repository_encode(t, cluster);
	struct repository_names seen = { 0 }, all = { 0 };
	char wanted[TASK_VALUE];
	const char *chosen = NULL;
	struct repository found;
	size_t next = 0;

	if (backup_browse(&seen, t, encoded, err) != 0)
		return -1;
	for (size_t i = 0; i < seen.n; i++)
		repository_add_name(&all, t, seen.v[i]);
	repository_add_entries(&all, t,
	    taskrun_text(t, "%s/backup-cache/%s", t->state, encoded));
	if (*backup_wanted(wanted, t->args, cluster) != '\0')
		repository_add_name(&all, t, repository_encode(t, wanted));
	for (size_t i = 0; i < all.n; i++) {
		bool is_seen =
		    next < seen.n && strcmp(seen.v[next], all.v[i]) == 0;
		const char *vm = repository_decode(t, all.v[i]), *then;
		bool named = strcmp(vm, wanted) == 0;
		struct repository r;

		next += is_seen;
		if (tool_check_cancel(err) != 0 ||
		    repository_select(&r, t, encoded, all.v[i], err) != 0)
			return -1;
		then = list_repository(&r, cluster, vm, is_seen && !named);
		if (named ? r.nbackups > 0 :
			    chosen == NULL && then[0] != '\0' &&
			    strcmp(then, wanted) == 0) {
			chosen = vm;
			found = r;
		}
	}
	if (chosen != NULL)
		print_chosen(&found, cluster, chosen);
	return 0;
}

void
backups_list(struct taskrun *t)
{
	char *clusters = arena_strdup(&t->mem, taskrun_arg(t, "clusters")),
	     *rest;
	struct err err;

	for (const char *name = strtok_r(clusters, "\n", &rest); name != NULL;
	     name = strtok_r(NULL, "\n", &rest)) {
		if (list_cluster(t, name, &err) != 0) {
			print_error(&err);
			return;
		}
	}
}
