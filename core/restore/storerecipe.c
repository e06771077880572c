/* The text of the recipe for a store's server. Each login may reach only the
 * clusters' folders, since the dated copies lie beside them. */
#include "core/restore/storerecipe.h"

#include <stdio.h>
#include <string.h>

#include "core/base/quote.h"
#include "core/base/str.h"

#define SCRIPT "/usr/local/sbin/xendeck-store"

static void
put_word(struct buf *out, const char *word)
{
	quote_argv(out, (const char *const[]){ word, NULL });
}

static const char *
user_of(const struct confstore_url *u)
{
	return u->user[0] != '\0' ? u->user : "USER";
}

void
storerecipe_put_folder(struct buf *out, const struct confstore_url *u)
{
	const char *path = u->path;

	/* To borg, both of these begin at the home directory. */
	if (str_begins(path, "/./") || str_begins(path, "/~/")) {
		buf_printf(out, "~%s/", user_of(u));
		path += strlen("/./");
	}
	put_word(out, path);
}

void
storerecipe_put_trial(struct buf *out, const struct confstore_url *u)
{
	char login[CONFSTORE_LOCATION];

	snprintf(login, sizeof login, "%s%s%s", u->user,
	    u->user[0] != '\0' ? "@" : "", u->server);
	buf_puts(out, "ssh -n -o PasswordAuthentication=no ");
	if (u->port != 0)
		buf_printf(out, "-p %ld ", u->port);
	put_word(out, login);
	buf_puts(out, " borg serve");
}

/* sshd takes \" for a quote, and cron takes \% for a per cent sign. */
static void
put_escaped(struct buf *out, const char *text, char special)
{
	for (; *text != '\0'; text++)
		buf_printf(out, "%s%c", *text == special ? "\\" : "", *text);
}

static void
put_login(struct buf *out, const struct storerecipe *r, const char *folder,
    const struct storerecipe_login *l)
{
	buf_puts(out, "restrict,command=\"borg serve --append-only");
	for (size_t i = 0; i < r->nfolders; i++) {
		buf_puts(out, " --restrict-to-path ");
		put_escaped(out, folder, '"');
		buf_printf(out, "/%s", r->folders[i]);
	}
	buf_printf(out, "\" %s %s\n", l->key != NULL ? l->key : "KEY",
	    l->machine);
}

void
storerecipe_print(struct buf *out, const struct storerecipe *r)
{
	const char *user = user_of(&r->url);
	struct buf folder = BUF_INIT(BUF_UNLIMITED);

	storerecipe_put_folder(&folder, &r->url);
	buf_printf(out,
	    "So that an intruder cannot erase these backups, do this as root "
	    "on %s:\n"
	    "1. Install borgbackup, and give the folder to the user %s:\n"
	    "install -d -o %s -m 700 %s\n"
	    "So that a host which dies leaves no lock, put these lines into "
	    "/etc/ssh/sshd_config.d/xendeck-store.conf, and reload sshd:\n"
	    "ClientAliveInterval 10\n"
	    "ClientAliveCountMax 9\n"
	    "2. Put these lines into ~%s/.ssh/authorized_keys. Give these "
	    "machines no other login there:\n",
	    r->url.server, user, user, folder.p, user);
	for (size_t i = 0; i < r->nlogins; i++)
		put_login(out, r, folder.p, &r->logins[i]);
	for (size_t i = 0; i < r->nlogins; i++)
		if (r->logins[i].key == NULL)
			buf_printf(out,
			    "For KEY, take the file ~/.ssh/id_*.pub on %s; "
			    "ssh-keygen creates it.\n",
			    r->logins[i].machine);
	buf_printf(out,
	    "3. Copy xendeck's script %s to " SCRIPT ". It keeps dated "
	    "copies for 14 days, and frees the space of pruned backups. Put "
	    "this line into /etc/cron.d/xendeck-store:\n"
	    "40 12 * * * root " SCRIPT " daily ",
	    r->script);
	put_escaped(out, folder.p, '%');
	buf_puts(out,
	    "\nRun its command once by hand after the first backup, since "
	    "nothing is safe before the first dated copy.\n"
	    "On a rented store, switch its snapshots on instead of step 3: "
	    "see backup.md.\n"
	    "4. On each machine of step 2, run this, and accept the server's "
	    "host key. It works if it ends in silence, or with borg's "
	    "\"Got connection close\":\n");
	storerecipe_put_trial(out, &r->url);
	buf_free(&folder);
}
