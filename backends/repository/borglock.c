/* borg removes only the stale locks of its own machine (process_alive, in its
 * platform code). By its locking.py, a writer has a file in lock.exclusive, and
 * readers and writers are in lock.roster. */
#include "backends/repository/borglock.h"

#include <json-c/json.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/argvcopy.h"
#include "backends/pool/hostcall.h"
#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/config/confstore.h"
#include "core/restore/storerecipe.h"

enum { ROSTER_MAX = 1 << 16 };

static bool
has_word(const char *const *words, const char *word)
{
	while (*words != NULL && !str_same(*words, word))
		words++;
	return *words != NULL;
}

/* borg would also let a check bypass the lock that rewrites the index, or that
 * repairs: see bypass_allowed in its archiver.py. */
bool
borglock_only_reads(const char *const *words)
{
	if (str_same(words[0], "check"))
		return has_word(words, "--archives-only") &&
		    !has_word(words, "--repair");
	return globs_match("diff extract info list mount", words[0]);
}

static bool
refuses_lock(const struct repository *r)
{
	enum borg_fault fault = BORG_OTHER;
	struct err ignored;
	struct tool borg;

	if (borg_start(&borg, r->host_borg,
		TOOL_ARGV("list", "--short", "--last=1", r->location),
		&ignored) == 0 &&
	    tool_talk(&borg, NULL, NULL, &ignored) != 0)
		borg_explain(&borg, &fault, &ignored);
	tool_free(&borg);
	return fault == BORG_UNWRITABLE;
}

/* Even a reader rewrites an index that is older than the last commit, as it is
 * for a moment beneath every writer: check_transaction in borg's repository.py.
 * It looks only as it starts, so the store must refuse a lock just then.
 *
 * A writer may come later. But borg changes no file of its data, and uses no
 * file's number twice. So the reader sees the last commit, or misses a file
 * that a compaction has removed, which alone is no evidence of damage. */
int
borglock_start(struct tool *borg, const struct repository *r,
    const char *const *words, struct err *err)
{
	char **all = argvcopy_new(TOOL_ARGV(words[0]));
	int rc;

	if (borglock_only_reads(words) &&
	    (r->is_abandoned || (r->is_unwritable && refuses_lock(r))))
		all = argvcopy_add(all, "--bypass-lock");
	while (*++words != NULL)
		all = argvcopy_add(all, *words);
	rc = borg_start(borg, r->host_borg, (const char *const *)all, err);
	argvcopy_free(all);
	return rc;
}

bool
borglock_begin_bypass(struct repository *r)
{
	if (r->fault != BORG_UNWRITABLE || r->is_unwritable)
		return false;
	r->is_unwritable = true;
	r->fault = BORG_OTHER;
	return true;
}

void
borglock_explain(struct repository *r, const struct tool *borg, struct err *err)
{
	struct buf folder = BUF_INIT(BUF_UNLIMITED);
	struct confstore_url u;

	borg_explain(borg, &r->fault, err);
	if (r->fault != BORG_LOCKED || !confstore_read_url(&u, r->location))
		return;
	storerecipe_put_folder(&folder, &u);
	err_set(err, ERR_FAILED,
	    "the repository is locked; if no machine is using it, run this as "
	    "root on %s: borg break-lock %s",
	    u.server, folder.p);
	buf_free(&folder);
}

static const char *
host_id(struct taskrun *t, uint32_t host)
{
	return taskrun_text(t, "%s@xendeck",
	    repository_encode(t, t->conf->hosts[host].name));
}

void
borglock_sign(struct taskrun *t)
{
	if (conf_self(t->conf) != CONF_NO_HOST)
		setenv("BORG_HOST_ID", host_id(t, conf_self(t->conf)), 0);
}

const char *
borglock_host_borg(struct taskrun *t)
{
	uint32_t host = confstore_host(t->conf, taskrun_store_name(t));

	if (host == CONF_NO_HOST)
		return NULL;
	/* Without FUSE's modules, as in borg_start. */
	return taskrun_text(t, "env BORG_FUSE_IMPL=none BORG_HOST_ID=%s borg",
	    host_id(t, host));
}

static const char *
owner_of(struct taskrun *t, json_object *entry)
{
	const char *host;

	if (!json_object_is_type(entry, json_type_array))
		return "?";
	host = json_object_get_string(json_object_array_get_idx(entry, 0));
	return taskrun_text(t, "%s.%d-0", host != NULL ? host : "?",
	    json_object_get_int(json_object_array_get_idx(entry, 1)));
}

void
borglock_parse_roster(struct repository_names *owners, struct taskrun *t,
    const char *json)
{
	static const char *const kinds[] = { "shared", "exclusive" };
	json_object *top = json_tokener_parse(json);

	for (size_t k = 0; k < sizeof kinds / sizeof *kinds; k++) {
		json_object *list = json_object_object_get(top, kinds[k]);

		if (!json_object_is_type(list, json_type_array))
			continue;
		for (size_t i = 0; i < json_object_array_length(list); i++)
			repository_add_name(owners, t,
			    owner_of(t, json_object_array_get_idx(list, i)));
	}
	json_object_put(top);
}

static struct repository_names
read_owners(struct taskrun *t, const char *location)
{
	const char *roster = taskrun_text(t, "%s/lock.roster", location);
	struct repository_names owners = { 0 };
	struct buf text;

	buf_init(&text, ROSTER_MAX);
	if (files_read(&text, roster, NULL) == 0)
		borglock_parse_roster(&owners, t, text.len > 0 ? text.p : "");
	else if (access(roster, F_OK) == 0)
		repository_add_name(&owners, t, "?");
	buf_free(&text);
	repository_add_entries(&owners, t,
	    taskrun_text(t, "%s/lock.exclusive", location));
	return owners;
}

/* The host may be back since the plan was made, so its own answer comes first.
 */
static bool
has_ended(struct taskrun *t, const char *host, long pid)
{
	const struct step_texts *off = &t->args.backup.hosts_off;
	struct err err;
	const char *runs = hostcall(t, host,
	    TOOL_ARGV("runs_borg", taskrun_decimal(t, pid)), &err);

	if (runs != NULL)
		return strcmp(runs, "no") == 0;
	for (size_t i = 0; err.kind == ERR_UNREACHABLE && i < off->n; i++)
		if (strcmp(off->v[i], host) == 0)
			return true;
	return false;
}

static bool
is_dead(struct taskrun *t, const char *owner)
{
	for (uint32_t i = 0; i < t->conf->nhosts; i++) {
		const char *lead = taskrun_text(t, "%s.", host_id(t, i));

		if (strncmp(owner, lead, strlen(lead)) == 0)
			return has_ended(t, t->conf->hosts[i].name,
			    strtol(owner + strlen(lead), NULL, 10));
	}
	return false;
}

void
borglock_clear(struct taskrun *t, const char *location)
{
	struct repository_names dead = read_owners(t, location), now;

	for (size_t i = 0; i < dead.n; i++)
		if (!is_dead(t, dead.v[i]))
			return;
	now = read_owners(t, location); /* asking a host takes time */
	for (size_t i = 0; i < now.n; i++)
		if (!repository_has_name(&dead, now.v[i]))
			return;
	if (now.n == 0)
		return;
	/* Unlike borg break-lock, this cannot hit a writer that has just come.
	 */
	unlink(taskrun_text(t, "%s/lock.roster", location));
	for (size_t i = 0; i < now.n; i++)
		if (strchr(now.v[i], '/') == NULL)
			unlink(taskrun_text(t, "%s/lock.exclusive/%s", location,
			    now.v[i]));
	rmdir(taskrun_text(t, "%s/lock.exclusive", location));
}
