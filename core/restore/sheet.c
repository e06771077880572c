/* The text of the emergency sheet, and whether the last one still holds. Its
 * reader may know neither xendeck nor the site. Commands begin with "$ ". */
#include "core/restore/sheet.h"

#include <inttypes.h>
#include <stdio.h>
#include <time.h>

#include "core/base/hash.h"
#include "core/base/quote.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/model/defdiff.h"
#include "core/model/storestate.h"
#include "core/restore/storerecipe.h"

#define PROMPT  "   $ "
#define EARLIER "earlier: " /* as in backends/repository/passfile.c */

/* --- What it covers --- */

static bool
has_backup(const struct sheet *s, const struct vm *vm, const char *store)
{
	return vm->cluster == s->cluster &&
	    backupstate_notice(s->m, NOTICE_BACKUP, vm, store) != NULL;
}

/* The folder beside the journal counts only if it is in use. */
static struct confstore_list
stores_of(const struct sheet *s)
{
	struct confstore_list l = confstore_all(model_conf(s->m));

	if (model_conf(s->m)->backup_store != NULL || l.n == 1)
		return l;
	FOR_EACH_VM (vm, s->m)
		if (has_backup(s, vm, CONFSTORE_MAIN))
			return l;
	memmove(l.v, l.v + 1, --l.n * sizeof *l.v);
	return l;
}

/* Others may read the journal, so it gets only 16 bits about the passphrase:
 * enough to notice a change, and too few to confirm a guess. */
const char *
sheet_stamp(char out[NOTICE_TEXT], const struct sheet *s)
{
	const struct confstore_list l = confstore_all(model_conf(s->m));
	uint64_t hash = HASH_START;
	size_t n;

	for (size_t i = 0; i < l.n; i++) {
		const char *place = backupstate_place(model_conf(s->m), l.v[i]);

		hash = hash_more(hash, place, strlen(place) + 1);
	}
	n = (size_t)snprintf(out, NOTICE_TEXT, "%016" PRIx64, hash);
	if (s->passphrase != NULL)
		snprintf(out + n, NOTICE_TEXT - n, " %04" PRIx64,
		    hash_more(hash, s->passphrase, strlen(s->passphrase)) &
			0xffff);
	return out;
}

static bool
encrypts_a_store(const struct conf *conf)
{
	const struct confstore_list l = confstore_all(conf);

	for (size_t i = 0; i < l.n; i++)
		if (confstore_encrypts(conf, l.v[i]) == TRI_YES)
			return true;
	return false;
}

enum sheet_state
sheet_state(const struct sheet *s)
{
	const struct notice *n =
	    notice_find(s->m, NOTICE_SHEET, s->cluster, "");
	char stamp[NOTICE_TEXT];

	if (n != NULL)
		return str_begins(n->text, sheet_stamp(stamp, s)) ?
		    SHEET_CURRENT :
		    SHEET_OUTDATED;
	if (encrypts_a_store(model_conf(s->m)))
		return SHEET_MISSING;
	FOR_EACH_VM (vm, s->m)
		if (vm->cluster == s->cluster &&
		    (backupstate_rule(s->m, vm).every_ms > 0 ||
			backupstate_newest_ms(s->m, vm) != INT64_MAX))
			return SHEET_MISSING;
	return SHEET_NEEDLESS;
}

/* --- The facts --- */

static void
put_word(struct buf *out, const char *word)
{
	buf_puts(out, " ");
	quote_argv(out, (const char *const[]){ word, NULL });
}

static const char *
cluster_name(const struct sheet *s)
{
	return model_conf(s->m)->clusters[s->cluster].name;
}

static const char *
location_of(const struct sheet *s, const char *store)
{
	const char *location = confstore_location(model_conf(s->m), store);

	return location != NULL ? location : s->default_store;
}

/* Whether it can be typed from paper as it is. */
static bool
is_legible(const char *text)
{
	for (const char *c = text; *c != '\0'; c++)
		if (*c < ' ' || *c > '~')
			return false;
	return text[0] != ' ' && text[strlen(text) - 1] != ' ';
}

static void
put_head(struct buf *out, const struct sheet *s, const struct confstore_list *l)
{
	time_t now = (time_t)(model_wall_ms(s->m) / 1000);
	char date[32];
	struct tm tm;

	strftime(date, sizeof date, "%Y-%m-%d", gmtime_r(&now, &tm));
	buf_printf(out,
	    "EMERGENCY SHEET: how to restore the Xen VMs after a total loss\n"
	    "Keep it locked away, in another building than the hosts.\n\n"
	    "Made:        %s on %s\nCluster:     %s\n",
	    date, s->machine, cluster_name(s));
	for (size_t i = 0; i < l->n; i++)
		buf_printf(out, "Store:       %s (%s)\n",
		    location_of(s, l->v[i]), l->v[i]);
	if (s->passphrase[0] == '\0')
		buf_puts(out,
		    "Passphrase:  none; the backups are not encrypted\n");
	else if (s->kept_at != NULL)
		buf_printf(out,
		    "Passphrase:  not on this sheet. It is kept at: %s\n",
		    s->kept_at);
	else
		buf_printf(out, "Passphrase:  %s\n",
		    is_legible(s->passphrase) ?
			s->passphrase :
			"(it has special characters; see step 3)");
}

static void
put_vm(struct buf *out, const struct sheet *s, const struct vm *vm,
    const struct confstore_list *l)
{
	const struct def *d = def_of_vm(s->m, vm, MODEL_NONE);
	char size[UNITS_TEXT];
	size_t n = 0;

	buf_printf(out, "   %s:", vm->name);
	if (d != NULL)
		buf_printf(out, " %s memory;",
		    units_memory_exact(size, d->mem_kb));
	for (size_t i = 0; d != NULL && i < d->nnics; i++)
		if (d->nics[i].bridge != NULL)
			buf_printf(out, " bridge %s;", d->nics[i].bridge);
	for (size_t i = 0; i < l->n; i++)
		if (has_backup(s, vm, l->v[i]))
			buf_printf(out, "%s %s",
			    n++ == 0 ? " backed up in" : ",", l->v[i]);
	buf_puts(out, n > 0 ? "\n" : " NO BACKUP KNOWN\n");
}

static void
put_vms(struct buf *out, const struct sheet *s, const struct confstore_list *l)
{
	buf_puts(out,
	    "\nThe VMs on the day of this sheet. Step 5 also finds later "
	    "ones.\n");
	FOR_EACH_VM (vm, s->m)
		if (vm->cluster == s->cluster &&
		    (vm->defined || vm->ncopies > 0))
			put_vm(out, s, vm, l);
	FOR_EACH_HOST (h, s->m)
		if (h->cluster == s->cluster && h->health != HOST_LIVE)
			buf_printf(out,
			    "   %s did not answer, so its VMs may be missing "
			    "here.\n",
			    h->name);
}

/* --- The steps --- */

static void
put_hosts(struct buf *out, const struct sheet *s)
{
	buf_puts(out,
	    "\n1. Make sure that the old hosts are off, and stay off. Then "
	    "get:\n"
	    "   - Servers with Debian 12 or 13, each with space in an LVM "
	    "volume group.\n"
	    "   - Another Linux machine with xendeck and borgbackup, and an "
	    "SSH key that\n"
	    "     logs in to the servers as root. Run all commands on that "
	    "machine.\n"
	    "\n2. Make the servers Xen hosts. Their names may differ from the "
	    "old ones below,\n"
	    "   but the cluster's name must not. If the VMs at the end of this "
	    "sheet use\n"
	    "   another bridge than xenbr0, add --bridge NAME.\n" PROMPT
	    "xendeck host add");
	FOR_EACH_HOST (h, s->m) {
		char login[CONFSTORE_LOCATION];

		snprintf(login, sizeof login, "root@%s", h->name);
		if (h->cluster == s->cluster)
			put_word(out, login);
	}
	buf_puts(out, " --pool auto --cluster");
	put_word(out, cluster_name(s));
	buf_puts(out, "\n");
}

/* A command that prints that line, and can be typed from paper. */
static void
put_printf(struct buf *out, const char *lead, const char *text)
{
	buf_printf(out, "printf '%%b\\n' '%s", lead);
	for (const char *c = text; *c != '\0'; c++)
		if (*c < ' ' || *c > '~' || *c == '\'' || *c == '\\')
			buf_printf(out, "\\0%03o", (unsigned char)*c);
		else
			buf_add(out, c, 1);
	buf_puts(out, "'");
}

/* A dated copy, or a disk on a shelf, has missed the change. */
static void
put_earlier(struct buf *out, const struct sheet *s)
{
	if (s->nearlier == 0)
		return;
	buf_puts(out,
	    "   Add the earlier passphrases, which old copies of a store may "
	    "need.\n");
	if (s->kept_at != NULL) {
		buf_puts(out,
		    "   Each is a line \"" EARLIER "PASSPHRASE\" at the end of "
		    "~/backup.pw.\n");
		return;
	}
	for (size_t i = 0; i < s->nearlier; i++) {
		buf_puts(out, PROMPT);
		put_printf(out, EARLIER, s->earlier[i]);
		buf_puts(out, " >>~/backup.pw\n");
	}
}

static void
put_passphrase(struct buf *out, const struct sheet *s)
{
	if (s->passphrase[0] == '\0') {
		buf_puts(out, "\n3. You need no passphrase.\n");
		return;
	}
	buf_puts(out, "\n3. Enter the passphrase.");
	if (s->kept_at != NULL) {
		buf_puts(out,
		    " Type it after the first command, and press "
		    "Enter.\n" PROMPT "(umask 077; head -n 1");
	} else {
		buf_puts(out, "\n" PROMPT "(umask 077; ");
		put_printf(out, "", s->passphrase);
	}
	buf_puts(out, " >~/backup.pw)\n");
	put_earlier(out, s);
	buf_puts(out,
	    PROMPT
	    "xendeck config set storage.backup_passphrase_file ~/backup.pw\n");
}

static void
put_login(struct buf *out, const struct confstore_url *u)
{
	buf_printf(out,
	    " is on the server %s.\n"
	    "   Have your public SSH key added to ~%s/.ssh/authorized_keys "
	    "there, with\n"
	    "   the options of the old key. Then remove the old key. This "
	    "command asks\n"
	    "   about the server's host key. It works if it ends in silence, "
	    "or with\n"
	    "   borg's \"Got connection close before repository was "
	    "opened\".\n" PROMPT,
	    u->server, u->user);
	storerecipe_put_trial(out, u);
	buf_puts(out, "\n");
}

static void
put_store(struct buf *out, const struct sheet *s, const char *store)
{
	const struct storestate state = storestate_of(s->m, s->cluster, store);
	uint32_t host = confstore_host(model_conf(s->m), store);
	const char *location = location_of(s, store);
	char folder[CONFSTORE_LOCATION];
	struct confstore_url u;

	buf_printf(out, "\n   The store %s", store);
	if (host != CONF_NO_HOST) {
		buf_printf(out,
		    " is the volume xendeck-backups of the old host %s.\n"
		    "   If its disks have survived, mount that volume on "
		    "/mnt/%s.\n",
		    model_host(s->m, host)->name, store);
		snprintf(folder, sizeof folder, "/mnt/%s/store", store);
		location = folder;
	} else if (confstore_read_url(&u, location)) {
		put_login(out, &u);
	} else if (strchr(state.origin, '/') != NULL) {
		buf_printf(out,
		    " is on NFS, at %s.\n   Mount it on the folder below.\n",
		    state.origin);
	} else {
		buf_printf(out,
		    " was a folder on %s.\n"
		    "   Mount its disk or share, so that the folder below "
		    "exists again.\n",
		    s->machine);
	}
	if (confstore_is_main(store)) {
		buf_puts(out, PROMPT "xendeck config set storage.backup_store");
	} else {
		buf_puts(out, PROMPT "xendeck store add");
		put_word(out, store);
		buf_puts(out, " --location");
	}
	put_word(out, location);
	buf_puts(out, "\n");
}

/* The store that is most likely to survive. */
static const char *
farthest(const struct sheet *s, const struct confstore_list *l)
{
	for (size_t i = 0; i < l->n; i++)
		if (location_of(s, l->v[i])[0] != '/' &&
		    storestate_host(s->m, s->cluster, l->v[i]) == MODEL_NONE)
			return l->v[i];
	return l->v[0];
}

/* For stores that an intruder has reached. */
static void
put_ways_back(struct buf *out, const struct sheet *s,
    const struct confstore_list *l)
{
	struct confstore_url u;

	if (s->passphrase[0] != '\0')
		buf_puts(out,
		    "   If a repository's key was changed or lost, these "
		    "commands take its copy\n"
		    "   from the folder .xendeck-keys in the store.\n");
	for (size_t i = 0; i < l->n; i++) {
		if (confstore_host(model_conf(s->m), l->v[i]) != CONF_NO_HOST ||
		    !confstore_read_url(&u, location_of(s, l->v[i])))
			continue;
		buf_printf(out,
		    "   If backups in %s are missing or do not open, go back "
		    "to a day before the\n"
		    "   damage, and repeat this step. Hurry: the copies last "
		    "14 days. As root on\n"
		    "   %s, run these; a rented store has snapshots instead.\n"
		    "   # xendeck-store list ",
		    l->v[i], u.server);
		storerecipe_put_folder(out, &u);
		buf_puts(out, "\n   # xendeck-store back ");
		storerecipe_put_folder(out, &u);
		buf_puts(out, " DATE\n");
	}
}

static void
put_restore(struct buf *out, const struct sheet *s,
    const struct confstore_list *l)
{
	buf_puts(out,
	    "\n5. Restore the newest backup of every VM, and start the VMs "
	    "that were running.\n"
	    "   If the restore is interrupted, repeat it. After an attack, "
	    "first read\n"
	    "   \"After ransomware\" in xendeck's guide recovery.md.\n" PROMPT
	    "xendeck backup list\n" PROMPT
	    "xendeck backup restore --all --start\n" PROMPT "xendeck list\n");
	put_ways_back(out, s, l);
	buf_puts(out,
	    "\n6. Fetch the old settings from a store.\n" PROMPT
	    "xendeck backup settings --to old.conf --store");
	put_word(out, farthest(s, l));
	buf_puts(out,
	    "\n\n7. Resume the backups. The old ones stay for as long as was "
	    "promised. For\n"
	    "   new ones, old.conf has the old site's schedules and "
	    "retention.\n" PROMPT
	    "xendeck protect --all --replica none --store");
	put_word(out, farthest(s, l));
	buf_puts(out,
	    "\n   Schedules need xendeck guard. The protect command says how "
	    "to start it.\n");
}

void
sheet_print(struct buf *out, const struct sheet *s)
{
	const struct confstore_list l = stores_of(s);

	put_head(out, s, &l);
	if (s->fault != NULL)
		buf_printf(out,
		    "\nWARNING: KEEP ANY EARLIER SHEET. Not all backups could "
		    "be read with this one:\n%s\n",
		    s->fault);
	put_hosts(out, s);
	put_passphrase(out, s);
	buf_puts(out,
	    l.n > 1 ? "\n4. Connect each store that has survived, and skip the "
		      "others.\n" :
		      "\n4. Connect the store.\n");
	for (size_t i = 0; i < l.n; i++)
		put_store(out, s, l.v[i]);
	put_restore(out, s, &l);
	put_vms(out, s, &l);
}
