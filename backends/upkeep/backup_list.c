/* The backups' part of the inventory. For a list of all backups, a cached index
 * is shown only if its repository is unchanged by repostate.h. A command about
 * one VM asks borg for that VM's repositories, and shows the others as cached.
 */
#include "backends/upkeep/backup_list.h"

#include <stdio.h>
#include <string.h>

#include "backends/backup/backup_surge.h"
#include "backends/backup/backup_unchanged.h"
#include "backends/os/groupdir.h"
#include "backends/repository/backup_browse.h"
#include "backends/repository/catalog.h"
#include "backends/repository/fileaccess.h"
#include "backends/repository/manifest.h"
#include "backends/repository/missing.h"
#include "backends/repository/preempt.h"
#include "backends/repository/repostate.h"
#include "backends/repository/storemount.h"
#include "backends/restore/backup_ls.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/model/surge.h"
#include "core/storage/backup.h"
#include "core/storage/backup_period.h"

/* A store that hangs must leave time to list the others. */
enum { AMONG_OTHERS_MS = 45000 };
/* The session does not wait for ever, so a very large store takes several
 * lists. */
enum { RENEW_MS = 120000 };

/* One store's part of a cluster. */
struct store {
	struct taskrun t; /* whose `store` it is */
	bool down;
	bool is_spared; /* a near store has the backup that was asked for */
	bool lists_all; /* and not just one VM's backups */
	int64_t began_ms;
	struct browsed seen;
	struct repository_names all;
	struct catalog catalog;
	struct repository own; /* the wanted one, if it has been listed early */
	bool has_own_index;
};

struct stores {
	struct store v[CONFSTORE_MAX];
	size_t n;
};

/* The backup that a command means. */
struct choice {
	struct repository r;
	const char *repository, *id; /* NULL: there is none */
	const char *vm;              /* its VM's last name, encoded */
	bool deleted;
};

static void
print_error(struct taskrun *t, const struct err *err)
{
	printf("\terror\t%s%.*s\t%s\n",
	    t->conf->nstores > 0 ?
		taskrun_text(t, "store %s: ", taskrun_store_name(t)) :
		"",
	    (int)strcspn(err->msg, "\t\n"), err->msg, taskrun_store_name(t));
}

/* Returns whether it hangs. If so, it is not asked again. */
static bool
give_up(struct store *s, struct err *err)
{
	if (err->kind != ERR_UNREACHABLE)
		return false;
	if (s->t.args.backup.stall_ms != 0)
		err_prefix(err, "skipped; --store waits longer");
	s->down = true;
	return true;
}

/* The backup that was asked for, else the last good one; or NULL. */
static const char *
chosen_id(const struct repository *r)
{
	const char *id = r->t->args.backup.id[0] != '\0' ?
	    r->t->args.backup.id :
	    repository_last_good(r);

	for (size_t i = 0; i < r->nbackups; i++)
		if (strcmp(r->backups[i].id, id) == 0)
			return id;
	for (size_t i = r->nbackups; i-- > 0;)
		if (backup_period_has(id, r->backups[i].id) &&
		    strncmp(repository_result(r, r->backups[i].id, "verified"),
			"FAILED", 6) != 0)
			return r->backups[i].id;
	return NULL;
}

static void
print_files(struct repository *r, const char *heading, const char *id)
{
	struct err err;

	puts(heading);
	if (backup_ls(r, id, &err) != 0)
		print_error(r->t, &err);
}

static void
print_manifest(struct repository *r, const char *heading, const char *id)
{
	struct buf text = BUF_INIT(MANIFEST_MAX);
	struct err err;

	if (repository_read_manifest(r, id, &text, &err) != 0) {
		err_prefix(&err, "cannot read backup %s", id);
		print_error(r->t, &err);
	} else if (text.len > 0) {
		puts(heading);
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
	    fileaccess_check_read(t, taskrun_store(t),
		taskrun_text(t, "%s/config", r->location), err) != 0)
		return -1;
	return fileaccess_check_read(t, taskrun_store_cache(t),
	    repository_cache_file(r, "index"), err);
}

static const char *
field_of(struct taskrun *t, const char *encoded)
{
	const char *text = repository_decode(t, encoded != NULL ? encoded : "");

	return arena_strndup(&t->mem, text, strcspn(text, "\t\n"));
}

static void
print_newest(const struct repository *r, const char *cluster, const char *name)
{
	printf("\tnewest\t%s\t%s\t%s\t%lld\n", cluster, field_of(r->t, name),
	    taskrun_store_name(r->t),
	    (long long)backup_unchanged_until_ms(r, repository_last_good(r)));
}

static void
print_ruined(const struct repository *r, const char *cluster, const char *name)
{
	printf("\truined\t%s\t%s\t%s\n", cluster, field_of(r->t, name),
	    taskrun_store_name(r->t));
}

/* Returns how many backups are missing. */
static size_t
print_vanished(const struct repository *r, const char *cluster,
    const char *name)
{
	const struct missing gone = missing_find(r);

	for (size_t i = 0; i < gone.n; i++)
		if (!str_begins(gone.v[i].id, EXPECTED_BEFORE))
			printf("\tvanished\t%s\t%s\t%s\t%s\n", cluster,
			    field_of(r->t, name), taskrun_store_name(r->t),
			    gone.v[i].id);
	return gone.n;
}

static const char *
wanted_in(struct taskrun *t, const char *cluster)
{
	return repository_encode(t, backup_wanted(&t->args, cluster));
}

/* Whether the hosts know which repository the command means. */
static bool
is_settled(const struct taskrun *t, const char *cluster)
{
	for (size_t i = 0; i < t->args.list.repositories.n; i++)
		if (strcmp(t->args.list.repositories.v[i].cluster, cluster) ==
		    0)
			return true;
	return false;
}

/* Whether the loaded index is that of another VM than the wanted one. */
static bool
is_of_other_vm(const struct repository *r, const struct store *s,
    const char *cluster, const char *name)
{
	return r->nbackups > 0 &&
	    !str_same(catalog_vm(&s->catalog, r->t, name,
			  r->backups[r->nbackups - 1].vm),
		wanted_in(r->t, cluster));
}

/* Loads the cached index, and returns whether it can be shown. The job that has
 * recorded its state may have met another machine's deletions. */
static bool
cache_will_do(struct repository *r, const struct store *s, const char *cluster,
    const char *name)
{
	const bool is_seen = repository_has_name(&s->seen.vms, name);
	const char *state = backup_browse_state(&s->seen, r->t, name);

	if (!repository_load(r) ||
	    (r->nbackups == 0 && repository_read_cache(r, "state") == NULL))
		return false;
	if (!s->lists_all)
		return is_of_other_vm(r, s, cluster, name) ||
		    (is_seen && repostate_matches(r, state));
	if (!is_seen)
		return false;
	if (repostate_matches(r, state)) {
		print_newest(r, cluster, name);
		return true;
	}
	if (tool_now_ms() - s->began_ms < RENEW_MS)
		return false;
	puts(
	    "\terror\tsome backups are listed from the cache; list them again");
	return true;
}

/* Whether there is an index to show. A running backup locks borg; that is an
 * error only if the cache cannot stand in. */
static bool
find_index(struct repository *r, struct store *s, const char *cluster,
    const char *name, bool afresh)
{
	const char *state = backup_browse_state(&s->seen, r->t, name);
	struct err err;

	if (s->is_spared || (!afresh && is_settled(r->t, cluster)))
		return repository_load(r);
	if (check_readable(r, &err) != 0) {
		print_error(r->t, &err);
		return false;
	}
	if (!afresh && cache_will_do(r, s, cluster, name))
		return true;
	r->nbackups = 0;
	if (repository_refresh(r, &err) == 0) {
		if (print_vanished(r, cluster, name) == 0)
			repostate_save(r, state);
		else if (r->nbackups == 0)
			print_ruined(r, cluster, name);
		print_newest(r, cluster, name);
		return true;
	}
	if (r->fault == BORG_LOCKED && repository_load(r))
		return true;
	if (r->fault == BORG_ABSENT && repository_is_known(r))
		print_newest(r, cluster, name);
	if (r->fault == BORG_DAMAGED ||
	    (r->fault == BORG_UNREADABLE &&
		repository_read_cache(r, "damaged") != NULL))
		print_ruined(r, cluster, name);
	if (give_up(s, &err) || r->fault != BORG_ABSENT ||
	    repository_is_known(r))
		print_error(r->t, &err);
	return false;
}

static void
print_chosen(struct choice *c, const char *cluster)
{
	struct taskrun *t = c->r.t;
	const char *wanted, *heading;
	int claim;

	if (c->id == NULL)
		return;
	borg_set_shared(t, groupdir_is_shared(taskrun_store(t)));
	wanted = t->args.list.backups;
	heading = taskrun_text(t, "\tchosen\t%s\t%s\t%s\t%s\t%s", cluster,
	    c->repository, c->id, taskrun_store_name(t),
	    c->deleted ? "deleted" : "");
	if (strcmp(wanted, "index") == 0)
		return;
	claim = preempt_claim(&c->r);
	if (strcmp(wanted, "files") == 0)
		print_files(&c->r, heading, c->id);
	else
		print_manifest(&c->r, heading, c->id);
	spawn_close_fd(&claim);
}

/* omitted: the ID of one that is not printed; or NULL. */
static void
print_backups(const struct repository *r, const char *cluster, const char *vm,
    const char *omitted)
{
	const bool *held = backup_surge_held(r);

	for (const struct repository_backup *b = r->backups;
	     b < r->backups + r->nbackups; b++) {
		struct surge_record change;

		if (str_same(b->id, omitted))
			continue;
		surge_read(&change, b->change);
		printf("\tbackup\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s", cluster, vm,
		    b->id, b->kb, b->consistency,
		    repository_result(r, b->id, "verified"),
		    repository_result(r, b->id, "tested"),
		    field_of(r->t, b->vm));
		printf("\t%s\t%s%s%s%s\t%s\t%s\t%s\n", taskrun_store_name(r->t),
		    b->partial ? "partial " : "", b->note != NULL ? "kept" : "",
		    change.kind == SURGE_FOUND ? " surge" : "",
		    held[b - r->backups] ? " held" : "",
		    field_of(r->t, b->note),
		    repository_result(r, b->id, "verdict"),
		    change.is_known ? taskrun_decimal(r->t, change.kb) : "");
	}
}

/* Lists one VM's repository in every store. The newest good backup is chosen,
 * and of equal ones that of the first store. */
static int
list_repository(struct choice *c, struct stores *stores, const char *cluster,
    const char *name, bool afresh, struct err *err)
{
	*c = (struct choice){ .repository = NULL };
	for (struct store *s = stores->v; s < stores->v + stores->n; s++) {
		struct repository r;
		bool has_index;
		const char *id;

		if (s->down || !repository_has_name(&s->all, name))
			continue;
		if (tool_check_cancel(err) != 0 ||
		    repository_select(&r, &s->t,
			repository_encode(&s->t, cluster), name, err) != 0)
			return -1;
		if (str_same(r.home, s->own.home)) {
			r = s->own;
			has_index = s->has_own_index;
		} else {
			has_index = find_index(&r, s, cluster, name, afresh);
		}
		if (!has_index || r.nbackups == 0)
			continue;
		c->repository = field_of(&s->t, name);
		r.backups[r.nbackups - 1].vm = catalog_vm(&s->catalog, &s->t,
		    name, r.backups[r.nbackups - 1].vm);
		print_backups(&r, cluster, c->repository,
		    s->is_spared ? s->t.args.backup.id : NULL);
		id = s->is_spared ? NULL : chosen_id(&r);
		if (c->id != NULL && (id == NULL || strcmp(id, c->id) <= 0))
			continue;
		c->r = r;
		c->id = id;
		c->vm = r.backups[r.nbackups - 1].vm[0] != '\0' ?
		    r.backups[r.nbackups - 1].vm :
		    name;
		c->deleted =
		    catalog_is_deleted(&s->catalog, &s->t, name, c->vm);
	}
	return 0;
}

static void
add_names(struct repository_names *to, struct taskrun *t,
    const struct repository_names *names)
{
	for (size_t i = 0; i < names->n; i++)
		repository_add_name(to, t, names->v[i]);
}

static bool
wants_all(struct taskrun *t)
{
	return strcmp(t->args.list.backups, "all") == 0;
}

/* Only the catalog knows the last name of a VM that no host has. */
static bool
needs_catalog(struct store *s, const char *cluster, const char *wanted)
{
	struct taskrun *t = &s->t;
	bool restores = t->args.list.hosts.n > 0;

	if (wants_all(t))
		return true;
	if (is_settled(t, repository_decode(t, cluster)))
		return false;
	if (s->seen.vms.n == 0)
		return taskrun_store(t)[0] != '/';
	return wanted[0] != '\0' &&
	    (restores || !repository_has_name(&s->seen.vms, wanted));
}

/* Whether the wanted name is that of one VM, and so no pattern or group. */
static bool
names_one(struct store *s, const char *cluster, const char *wanted)
{
	return is_settled(&s->t, repository_decode(&s->t, cluster)) ||
	    repository_has_name(&s->seen.vms, wanted) ||
	    repository_has_name(&s->catalog.repositories, wanted);
}

/* A login that allows only certain repositories has no catalog. So an
 * unreadable catalog is an error only if no repository is known, which would
 * report its own. */
static void
find_repositories(struct store *s, const char *cluster, const char *wanted)
{
	struct taskrun *t = &s->t;
	struct err err;
	bool is_unread;

	s->seen = (struct browsed){ 0 };
	s->all = (struct repository_names){ 0 };
	catalog_parse(&s->catalog, t, "");
	if (!s->down && !s->is_spared &&
	    backup_browse(&s->seen, t, cluster, &err) != 0) {
		print_error(t, &err);
		s->down = true;
	}
	if (s->down)
		return;
	is_unread = !s->is_spared && needs_catalog(s, cluster, wanted) &&
	    catalog_fetch(&s->catalog, t, cluster, &err) != 0;
	if (is_unread && (give_up(s, &err) || wants_all(t))) {
		print_error(t, &err);
		is_unread = false;
	}
	s->lists_all = strcmp(t->args.list.backups, "index") == 0 &&
	    !names_one(s, cluster, wanted);
	add_names(&s->all, t, &s->seen.vms);
	add_names(&s->all, t, &s->catalog.repositories);
	if (!s->down && s->catalog.text[0] == '\0')
		catalog_recall(&s->catalog, t, cluster);
	repository_add_entries(&s->all, t,
	    taskrun_text(t, "%s/%s", taskrun_store_cache(t), cluster));
	if (wanted[0] != '\0')
		repository_add_name(&s->all, t, wanted);
	if (is_unread && s->all.n == 0)
		print_error(t, &err);
}

/* Whether it is a folder, or on one of the hosts. */
static bool
is_near(struct store *s)
{
	return taskrun_store(&s->t)[0] == '/' ||
	    confstore_host(s->t.conf, taskrun_store_name(&s->t)) !=
	    CONF_NO_HOST;
}

/* Whether the command reads a backup that it names by its ID, and the store has
 * a whole and undamaged copy of it. */
static bool
has_named_backup(struct store *s, const char *cluster, const char *wanted)
{
	struct taskrun *t = &s->t;
	const char *id = t->args.backup.id;
	struct repository *r = &s->own, selected;

	if (s->down || wanted[0] == '\0' || backup_id_ms(id) < 0 ||
	    !globs_match("manifest files", t->args.list.backups) ||
	    repository_select(&selected, t, repository_encode(t, cluster),
		wanted, NULL) != 0)
		return false;
	*r = selected;
	s->has_own_index = find_index(r, s, cluster, wanted, true);
	for (size_t i = 0; s->has_own_index && i < r->nbackups; i++)
		if (str_same(r->backups[i].id, id))
			return !r->backups[i].partial &&
			    !str_begins(repository_result(r, id, "verified"),
				"FAILED");
	return false;
}

/* The near stores come first, as they may spare the distant ones. */
static void
find_everywhere(struct stores *stores, const char *cluster, const char *wanted)
{
	struct store *const end = stores->v + stores->n;
	bool is_found = false;

	for (struct store *s = stores->v; s < end; s++) {
		if (!is_near(s))
			continue;
		find_repositories(s, repository_encode(&s->t, cluster), wanted);
		is_found = is_found || has_named_backup(s, cluster, wanted);
	}
	for (struct store *s = stores->v; s < end; s++) {
		if (is_near(s))
			continue;
		s->is_spared = is_found;
		find_repositories(s, repository_encode(&s->t, cluster), wanted);
	}
}

/* A name means the VM that had it last, else the repository of that name. */
static bool
fits_better(const struct choice *c, const struct choice *best,
    const char *wanted, bool named)
{
	if (strcmp(c->vm, wanted) != 0)
		return named && best->repository == NULL;
	return best->repository == NULL || strcmp(best->vm, wanted) != 0 ||
	    strcmp(c->r.backups[c->r.nbackups - 1].id,
		best->r.backups[best->r.nbackups - 1].id) >= 0;
}

/* Only the store knows the repository of a VM that was renamed and then lost.
 */
static int
list_cluster(struct taskrun *t, struct stores *stores, const char *cluster,
    struct err *err)
{
	const char *wanted = wanted_in(t, cluster);
	struct choice chosen = { .repository = NULL }, c;
	struct repository_names all = { 0 };

	find_everywhere(stores, cluster, wanted);
	for (size_t i = 0; i < stores->n; i++)
		add_names(&all, t, &stores->v[i].all);
	for (size_t i = 0; i < all.n; i++) {
		bool named = strcmp(all.v[i], wanted) == 0;

		if (list_repository(&c, stores, cluster, all.v[i],
			named || wants_all(t), err) != 0)
			return -1;
		if (c.repository == NULL)
			continue;
		if (wants_all(t) && c.id == NULL)
			printf("\terror\t%s has no intact backup\n",
			    c.repository);
		else if (wants_all(t))
			print_chosen(&c, cluster);
		else if (is_settled(t, cluster) ?
			named :
			fits_better(&c, &chosen, wanted, named))
			chosen = c;
	}
	print_chosen(&chosen, cluster);
	return 0;
}

/* Whether this machine has seen one of those repositories in the store. */
static bool
has_used(struct taskrun *t, const char *cluster,
    const struct repository_names *names)
{
	struct repository r;

	for (size_t i = 0; i < names->n; i++)
		if (repository_select(&r, t, cluster, names->v[i], NULL) == 0 &&
		    repository_is_known(&r))
			return true;
	return false;
}

/* Returns -1 for a store that fails, or lacks all the repositories that this
 * machine has used there. It opens none of them. */
static int
check_store(struct store *s, const char *cluster, struct err *err)
{
	struct taskrun *t = &s->t;
	const char *store = taskrun_store(t);
	struct repository_names used = { 0 };

	s->seen = (struct browsed){ 0 };
	if ((store[0] == '/' && storemount_check(store, err) != 0) ||
	    backup_browse(&s->seen, t, cluster, err) != 0)
		return -1;
	if (s->seen.vms.n > 0)
		return 0;
	repository_add_entries(&used, t,
	    taskrun_text(t, "%s/%s", taskrun_store_cache(t), cluster));
	/* A login that allows only borg shows no folders. */
	if (store[0] != '/' && catalog_fetch(&s->catalog, t, cluster, err) != 0)
		return err->kind == ERR_UNREACHABLE || used.n == 0 ? -1 : 0;
	if (store[0] == '/' && has_used(t, cluster, &used))
		return err_set(err, ERR_FAILED,
		    "cannot find any backup in %s, which has had some; check "
		    "that its disk is mounted",
		    store);
	return 0;
}

static void
print_check(struct store *s, const char *cluster)
{
	struct err err;
	const char *error = "";

	if (check_store(s, repository_encode(&s->t, cluster), &err) != 0) {
		print_error(&s->t, &err);
		error = err.msg;
	}
	printf("\tchecked\t%s\t%s\t%.*s\n", cluster, taskrun_store_name(&s->t),
	    (int)strcspn(error, "\n"), error);
}

static int
open_stores(struct stores *stores, struct taskrun *t, struct err *err)
{
	struct confstore_list names = confstore_all(t->conf);

	if (t->args.list.only_store[0] != '\0')
		names = (struct confstore_list){ { confstore_resolve(t->conf,
						     t->args.list.only_store,
						     err) },
			1 };
	if (names.v[0] == NULL)
		return -1;
	for (stores->n = 0; stores->n < names.n; stores->n++) {
		struct taskrun *own = &stores->v[stores->n].t;

		stores->v[stores->n].began_ms = tool_now_ms();
		*own = *t;
		own->mem = (struct arena){ NULL };
		own->args.backup.store = names.v[stores->n];
		own->args.backup.stall_ms = names.n > 1 ? AMONG_OTHERS_MS : 0;
	}
	return 0;
}

void
backup_list_print(struct taskrun *t)
{
	char *clusters = arena_strdup(&t->mem, t->args.list.clusters), *rest;
	struct stores stores = { .n = 0 };
	struct err err;
	int rc = open_stores(&stores, t, &err);
	bool checks = strcmp(t->args.list.backups, "stores") == 0;

	for (const char *name = strtok_r(clusters, "\n", &rest);
	     rc == 0 && name != NULL; name = strtok_r(NULL, "\n", &rest)) {
		for (size_t i = 0; checks && i < stores.n; i++)
			print_check(&stores.v[i], name);
		if (!checks)
			rc = list_cluster(t, &stores, name, &err);
	}
	if (rc != 0)
		printf("\terror\t%.*s\n", (int)strcspn(err.msg, "\n"), err.msg);
	for (size_t i = 0; i < stores.n; i++)
		arena_free(&stores.v[i].t.mem);
}
