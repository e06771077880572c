/* Reads and creates the passphrase of the backups. */
#include "tui/session/passphrase.h"

#include <errno.h>
#include <stdio.h>
#include <sys/random.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confedit.h"
#include "core/config/confstore.h"
#include "tui/session/settings.h"

enum { PASSPHRASE_MAX = 16384 };

char *
passphrase_read(const struct conf *conf, struct err *err)
{
	const char *file = conf->backup_passphrase_file;
	char line[PASSPHRASE_MAX + 2];
	size_t n = 0;
	FILE *f;

	if (file == NULL || conf->simulated)
		return x_strdup(file != NULL ? "only-a-demo" : "");
	if ((f = fopen(file, "re")) == NULL) {
		err_set(err, ERR_REFUSED,
		    "cannot read the passphrase in %.300s: %s", file,
		    strerror(errno));
		return NULL;
	}
	if (fgets(line, sizeof line, f) != NULL)
		n = strcspn(line, "\n");
	fclose(f);
	if (n > 0 && n <= PASSPHRASE_MAX)
		return x_strndup(line, n);
	err_set(err, ERR_REFUSED,
	    "expected a passphrase of 1 to %d bytes in the first line of "
	    "%.300s",
	    PASSPHRASE_MAX, file);
	return NULL;
}

/* 150 bits, without the characters that look alike on paper. */
int
passphrase_plan_new(struct plan *p, struct buf *changes,
    const struct conf *conf, struct err *err)
{
	static const char letters[] = "abcdefghijkmnpqrstuvwxyz23456789";
	char text[] = "xxxxx-xxxxx-xxxxx-xxxxx-xxxxx-xxxxx";
	unsigned char bits[sizeof text];

	if (getrandom(bits, sizeof bits, 0) != (ssize_t)sizeof bits)
		return err_set(err, ERR_FAILED,
		    "cannot create a passphrase: %s", strerror(errno));
	for (size_t i = 0; text[i] != '\0'; i++)
		if (text[i] != '-')
			text[i] = letters[bits[i] % (sizeof letters - 1)];
	confedit_add(changes, "storage", "backup_passphrase_file",
	    settings_plan_password(p, "backup", text, conf));
	return 0;
}

static bool
is_in_a_rule(const struct conf *conf, const char *store)
{
	for (size_t i = 0; i < conf->nbackups; i++) {
		const struct confstore_list l =
		    confstore_of(conf, &conf->backups[i]);

		if (confstore_has(&l, store))
			return true;
	}
	return false;
}

static bool
is_new_remote(const char *store, const struct conf *before,
    const struct conf *after)
{
	const char *location = confstore_location(after, store);

	return str_begins(location, "ssh://") &&
	    confstore_host(after, store) == CONF_NO_HOST &&
	    (!str_same(location, confstore_location(before, store)) ||
		(is_in_a_rule(after, store) && !is_in_a_rule(before, store)));
}

static void
tell_encryption(struct verb_result *out, const char *store, bool is_encrypted)
{
	char *text = is_encrypted ? out->preview : out->warning;
	size_t n = strlen(text);

	if (is_encrypted)
		snprintf(text + n, sizeof out->preview - n,
		    "%sNew repositories in the store %s will be encrypted.",
		    n > 0 ? "\n" : "", store);
	else
		snprintf(text + n, sizeof out->warning - n,
		    "%sThe backups in the store %s will not be encrypted, so "
		    "its server can read them. "
		    "To encrypt them, run before the first backup: xendeck "
		    "store set %s --encrypt",
		    n > 0 ? "\n" : "", store, store);
}

static void
tell_recipe(struct verb_result *out)
{
	size_t n = strlen(out->preview);

	snprintf(out->preview + n, sizeof out->preview - n,
	    "%sTo see what the store's server needs, run: xendeck store recipe "
	    "main",
	    n > 0 ? "\n" : "");
}

int
passphrase_review(struct verb_result *out, const struct conf *before,
    const struct conf *after, struct err *err)
{
	const struct confstore_list all = confstore_all(after);
	const char *file = after->backup_passphrase_file;

	if (!before->simulated &&
	    !str_same(file, before->backup_passphrase_file) &&
	    !str_same(file, out->plan.password_file)) {
		char *passphrase = passphrase_read(after, err);

		if (passphrase == NULL)
			return -1;
		x_free(passphrase);
	}
	for (size_t i = 0; i < all.n; i++)
		if (is_new_remote(all.v[i], before, after))
			tell_encryption(out, all.v[i], file != NULL);
	if (is_new_remote(CONFSTORE_MAIN, before, after) &&
	    !str_same(before->backup_store, after->backup_store))
		tell_recipe(out);
	return 0;
}
