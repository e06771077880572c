/* Reads the passphrase of the backups, and makes encryption a part of each
 * change of settings that calls for it. */
#include "tui/session/passphrase.h"

#include <libgen.h>
#include <stdio.h>

#include "backends/config/secretfile.h"
#include "backends/hasync/config_files.h"
#include "backends/repository/passfile.h"
#include "backends/repository/storecrypt.h"
#include "core/base/format.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/taskstep.h"
#include "core/config/confedit.h"
#include "core/config/confkey.h"
#include "core/model/backupstate.h"
#include "tui/session/settings.h"
#include "tui/session/wiring.h"

static int
read_all(struct passfile *p, struct arena *mem, const struct conf *conf,
    struct err *err)
{
	struct err why;

	if (conf->simulated)
		passfile_parse(p, mem,
		    conf->backup_passphrase_file != NULL ? "only-a-demo" : "");
	else if (passfile_read(p, mem, conf, &why) != 0)
		return err_set(err, ERR_REFUSED,
		    "cannot read the passphrase: %s", why.msg);
	return 0;
}

char *
passphrase_read(const struct conf *conf, struct err *err)
{
	struct arena mem = { NULL };
	struct passfile p;
	char *text =
	    read_all(&p, &mem, conf, err) == 0 ? x_strdup(p.v[0]) : NULL;

	arena_free(&mem);
	return text;
}

int
passphrase_give_sheet(struct sheet *s, struct arena *mem,
    const struct conf *conf, struct err *err)
{
	struct passfile p;

	if (read_all(&p, mem, conf, err) != 0)
		return -1;
	s->passphrase = p.v[0];
	s->earlier = p.v + 1;
	s->nearlier = p.n - 1;
	return 0;
}

/* Asks this machine's cache of that store. */
static bool
cache_shows(bool (*has)(struct taskrun *t), const struct conf *conf,
    const char *store)
{
	char *journal = wiring_journal_path(conf, NULL);
	struct taskrun t = { conf, journal != NULL ? dirname(journal) : NULL,
		.args.backup.store = store };
	const bool shows = journal != NULL && has(&t);

	arena_free(&t.mem);
	x_free(journal);
	return shows;
}

static bool
exists(const struct conf *conf)
{
	struct arena mem = { NULL };
	const bool found = passfile_path(&mem, conf) != NULL;

	arena_free(&mem);
	return found;
}

int
passphrase_check_change(const struct conf *conf, struct err *err)
{
	const char *file = conf->backup_passphrase_file;
	char *passphrase = passphrase_read(conf, err);
	const bool is_set = passphrase != NULL && passphrase[0] != '\0';

	if (passphrase == NULL)
		return -1;
	x_free(passphrase);
	if (!is_set)
		return err_set(err, ERR_REFUSED,
		    "the backups have no passphrase; to encrypt them, run: "
		    "xendeck store set STORE --encrypt");
	if (!conf->simulated && conf_self(conf) != CONF_NO_HOST &&
	    conf_ha_cluster(conf) != CONF_NO_CLUSTER && file != NULL &&
	    !config_files_has_path(conf, file))
		return err_set(err, ERR_REFUSED,
		    "the other hosts would not get the new passphrase; first "
		    "move %.300s into " CONF_HA_FOLDER ", and name it there",
		    file);
	return 0;
}

/* --- Changes of settings --- */

/* Appends a line to a preview or a warning, which have the same size. */
__attribute__((format(printf, 2, 3))) static void
tell(char (*lines)[sizeof((struct verb_result *)0)->preview], const char *fmt,
    ...)
{
	const size_t n = strlen(*lines);
	char text[400];

	FORMAT_ARGS(text, fmt);
	snprintf(*lines + n, sizeof *lines - n, "%s%s", n > 0 ? "\n" : "",
	    text);
}

void
passphrase_put_choice(struct buf *changes, const char *store, bool yes)
{
	char key[CONFKEY_TEXT] = "storage.backup_encrypt";

	if (!confstore_is_main(store))
		snprintf(key, sizeof key, "store.%s.encrypt", store);
	confedit_add(changes, key, NULL, yes ? "yes" : "no");
}

static bool
goes_away(const char *store, const struct conf *before,
    const struct conf *after)
{
	return !str_same(confstore_location(after, store),
		   confstore_location(before, store)) &&
	    storecrypt_is_away(after, store);
}

/* If this fails, or the plan has another password, the first backup creates the
 * passphrase. */
static void
plan_passphrase(struct plan *p, struct buf *changes, const struct conf *conf)
{
	char text[PASSFILE_RANDOM];

	if (p->password == NULL && passfile_generate(text, NULL) == 0)
		confedit_add(changes, "storage", "backup_passphrase_file",
		    settings_plan_password(p, "backup", text, conf));
}

/* Whoever names a first passphrase expects the next backups to use it. So does
 * one who encrypts main while that has no location: under ha enable, the
 * backups are then in the hosts' stores. */
static bool
is_meant_for_all(const struct conf *before, const struct conf *after)
{
	if (exists(after) && !exists(before))
		return true;
	return after->backup_store == NULL &&
	    after->backup_encrypt == TRI_YES &&
	    before->backup_encrypt != TRI_YES;
}

/* A second passphrase would lock the existing backups away. */
void
passphrase_complete(struct verb_result *out, struct buf *changes,
    const struct conf *before, const struct conf *after)
{
	const struct confstore_list all = confstore_all(after);
	const bool is_for_all = is_meant_for_all(before, after);
	bool is_needed = false;

	for (size_t i = 0; i < all.n; i++) {
		const char *store = all.v[i];
		const enum tristate wish = confstore_encrypts(after, store);

		if (wish == TRI_AUTO &&
		    (is_for_all || goes_away(store, before, after))) {
			passphrase_put_choice(changes, store, true);
			is_needed = true;
		} else if (wish == TRI_YES) {
			is_needed |= confstore_encrypts(before, store) != wish;
		}
	}
	if (is_needed && !exists(after))
		plan_passphrase(&out->plan, changes, before);
}

static void
tell_store(struct verb_result *out, const char *store,
    const struct conf *before, const struct conf *after)
{
	const enum tristate wish = confstore_encrypts(after, store);
	const bool is_new =
	    !confstore_is_main(store) && confstore_find(before, store) == NULL;
	const bool is_empty = is_new ||
	    !str_same(confstore_location(after, store),
		confstore_location(before, store));

	if (wish == confstore_encrypts(before, store) && !is_empty)
		return;
	if (wish == TRI_YES && is_empty)
		tell(&out->preview,
		    "The backups in the store %s will be encrypted.", store);
	else if (wish == TRI_YES)
		tell(&out->preview,
		    "Encrypt each new backup in the store %s. A VM with "
		    "unencrypted backups there is stored in full once more, "
		    "and those stay readable until they are pruned.",
		    store);
	else if (wish == TRI_NO && storecrypt_is_away(after, store))
		tell(&out->preview,
		    "The server of the store %s can read the backups that are "
		    "not encrypted.",
		    store);
	if (wish == TRI_NO && !is_empty && exists(after))
		tell(&out->preview, "Encrypted repositories there stay so.");
}

static bool
has_encrypted_backups(const struct conf *conf)
{
	const struct confstore_list all = confstore_all(conf);

	for (size_t i = 0; i < all.n; i++)
		if (cache_shows(storecrypt_has_encrypted, conf, all.v[i]))
			return true;
	return false;
}

/* For a change that names another file. `planned` is that file's text, if the
 * plan is yet to write it. A present file that is lost may be replaced. */
static int
check_file(const char *planned, const struct conf *before,
    const struct conf *after, struct err *err)
{
	struct arena mem = { NULL };
	struct passfile old, new;
	int rc = 0;

	if (planned != NULL)
		passfile_parse(&new, &mem, planned);
	else if ((rc = read_all(&new, &mem, after, err)) == 0)
		rc = passfile_check_new(&new, err);
	if (rc == 0 && new.v[0][0] != '\0' &&
	    passfile_read(&old, &mem, before, NULL) == 0 && old.path != NULL &&
	    !passfile_covers(&new, &old) && has_encrypted_backups(before))
		rc = err_set(err, ERR_REFUSED,
		    "the new file would not open the existing backups. To add "
		    "their passphrase to it, run: (echo; sed '1s/^/earlier: /' "
		    "'%.250s') >>FILE",
		    old.path);
	arena_free(&mem);
	return rc;
}

int
passphrase_review(struct verb_result *out, const struct conf *before,
    const struct conf *after, struct err *err)
{
	const struct confstore_list all = confstore_all(after);
	const char *file = after->backup_passphrase_file;
	const bool is_planned =
	    file != NULL && str_same(file, out->plan.password_file);

	if (!before->simulated &&
	    !str_same(file, before->backup_passphrase_file) &&
	    check_file(is_planned ? out->plan.password : NULL, before, after,
		err) != 0)
		return -1;
	for (size_t i = 0; i < all.n; i++)
		tell_store(out, all.v[i], before, after);
	if (is_planned && !exists(before))
		tell(&out->warning, PASSPHRASE_ADVICE);
	if (str_begins(after->backup_store, "ssh://") &&
	    goes_away(CONFSTORE_MAIN, before, after))
		tell(&out->preview,
		    "To see what the store's server needs, run: xendeck store "
		    "recipe main");
	return 0;
}

/* --- What is left to do --- */

bool
passphrase_outdates_sheet(const struct request *r, const struct conf *conf)
{
	if (r->op != REQ_CONFIGURE || r->body == NULL)
		return taskstep_of(r)->id == TASKSTEP_NEW_PASSPHRASE;
	if (strstr(r->body, "encrypt\tyes\n") != NULL)
		return true;
	for (const char *s = r->body; *s != '\0'; s = str_next_line(s)) {
		char *key = x_strndup(s, strcspn(s, "\t\n"));
		const bool is_place =
		    globs_match("store.*.location storage.backup_store", key);

		x_free(key);
		if (is_place)
			return exists(conf);
	}
	return false;
}

static bool
has_backups(const struct model *m, const char *store)
{
	FOR_EACH_VM (vm, m)
		if (backupstate_notice(m, NOTICE_BACKUP, vm, store) != NULL)
			return true;
	return false;
}

/* Whether the passphrase was meant for all stores. Up to 0.5.0, --encrypt made
 * one, and set nothing else. */
static bool
is_for_every_store(const struct conf *conf)
{
	const struct confstore_list all = confstore_all(conf);

	for (size_t i = 0; i < all.n; i++)
		if (confstore_encrypts(conf, all.v[i]) == TRI_YES)
			return false;
	return conf->backup_passphrase_file != NULL;
}

/* Only this machine's cache shows the repositories that are older than the
 * passphrase. */
struct confstore_list
passphrase_exposed_stores(const struct model *m)
{
	const struct conf *conf = model_conf(m);
	const struct confstore_list all = confstore_all(conf);
	struct confstore_list found = { .n = 0 };

	for (size_t i = 0; !conf->simulated && i < all.n; i++)
		if (confstore_encrypts(conf, all.v[i]) == TRI_AUTO &&
		    (is_for_every_store(conf) ||
			storecrypt_is_away(conf, all.v[i])) &&
		    ((!exists(conf) && has_backups(m, all.v[i])) ||
			cache_shows(storecrypt_has_plain, conf, all.v[i])))
			found.v[found.n++] = all.v[i];
	return found;
}

const char *
passphrase_open_file(struct arena *mem, const struct conf *conf)
{
	const char *path = passfile_path(mem, conf);

	return secretfile_is_open(path) ? path : secretfile_find_open(conf);
}
