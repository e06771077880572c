/* Reads and writes the file with the passphrase of the backups. Its first line
 * is the passphrase. Each line "earlier: TEXT" has one that it has replaced,
 * which a dated copy or a disk on a shelf may still need. Other lines are
 * ignored. The default file is backup.passphrase beside the configuration. */
#define _GNU_SOURCE /* realpath */

#include "backends/backup/passfile.h"

#include <errno.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#include "backends/config/confwrite.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/str.h"

#define DEFAULT_NAME "backup.passphrase"
#define EARLIER      "earlier: "

enum { PASSPHRASE_MAX = 16384, FILE_MAX = 1 << 20 };

/* To be freed; NULL if the configuration has no file. */
static char *
default_path(const struct conf *conf)
{
	char real[PATH_MAX];

	if (conf->simulated || conf->file == NULL ||
	    realpath(conf->file, real) == NULL)
		return NULL;
	return x_asprintf("%s/" DEFAULT_NAME, dirname(real));
}

const char *
passfile_path(struct arena *mem, const struct conf *conf)
{
	const char *found = NULL;
	char *path;

	if (conf->backup_passphrase_file != NULL)
		return conf->backup_passphrase_file;
	path = default_path(conf);
	if (path != NULL && (access(path, F_OK) == 0 || errno != ENOENT))
		found = arena_strdup(mem, path);
	x_free(path);
	return found;
}

void
passfile_parse(struct passfile *p, struct arena *mem, const char *text)
{
	size_t lines = 1;

	for (const char *s = text; *s != '\0'; s++)
		lines += *s == '\n';
	p->v = arena_array(mem, lines, sizeof *p->v);
	p->n = 0;
	p->v[p->n++] = arena_strndup(mem, text, strcspn(text, "\n"));
	for (const char *s = str_next_line(text); *s != '\0';
	     s = str_next_line(s)) {
		const char *old = str_after(s, EARLIER);

		if (old != NULL)
			p->v[p->n++] =
			    arena_strndup(mem, old, strcspn(old, "\n"));
	}
}

int
passfile_read(struct passfile *p, struct arena *mem, const struct conf *conf,
    struct err *err)
{
	struct buf text = BUF_INIT(FILE_MAX);
	struct err why;
	int rc = 0;

	*p = (struct passfile){ .path = passfile_path(mem, conf) };
	if (p->path != NULL && files_read(&text, p->path, &why) != 0)
		rc = err_set(err, ERR_FAILED, "no passphrase: %s", why.msg);
	passfile_parse(p, mem, rc == 0 && text.len > 0 ? text.p : "");
	buf_free(&text);
	if (rc != 0 || p->path == NULL)
		return rc;
	if (p->v[0][0] == '\0')
		return err_set(err, ERR_FAILED,
		    "%.300s is empty; expected a passphrase in its first line",
		    p->path);
	if (strlen(p->v[0]) > PASSPHRASE_MAX)
		return err_set(err, ERR_FAILED,
		    "expected a passphrase of 1 to %d bytes in the first line "
		    "of %.300s",
		    PASSPHRASE_MAX, p->path);
	return 0;
}

static bool
has(const struct passfile *p, const char *passphrase)
{
	for (size_t i = 0; i < p->n; i++)
		if (str_same(p->v[i], passphrase))
			return true;
	return false;
}

bool
passfile_covers(const struct passfile *p, const struct passfile *other)
{
	for (size_t i = 0; i < other->n; i++)
		if (!has(p, other->v[i]))
			return false;
	return true;
}

/* 150 bits, without the characters that look alike on paper. */
int
passfile_generate(char out[PASSFILE_RANDOM], struct err *err)
{
	static const char letters[] = "abcdefghijkmnpqrstuvwxyz23456789";
	unsigned char bits[PASSFILE_RANDOM];

	if (getrandom(bits, sizeof bits, 0) != (ssize_t)sizeof bits)
		return err_set(err, ERR_FAILED,
		    "cannot create a passphrase: %s", strerror(errno));
	memcpy(out, "xxxxx-xxxxx-xxxxx-xxxxx-xxxxx-xxxxx", PASSFILE_RANDOM);
	for (size_t i = 0; out[i] != '\0'; i++)
		if (out[i] != '-')
			out[i] = letters[bits[i] % (sizeof letters - 1)];
	return 0;
}

/* Of several first backups at once, one wins, and all use its passphrase. */
int
passfile_create(const struct conf *conf, struct err *err)
{
	char *path = default_path(conf), *draft, text[PASSFILE_RANDOM];
	int rc;

	if (path == NULL)
		return err_set(err, ERR_FAILED,
		    "there is no configuration file");
	draft = x_asprintf("%s.new%ld", path, (long)getpid());
	rc = passfile_generate(text, err);
	if (rc == 0)
		rc = confwrite_secret(draft, text, err);
	if (rc == 0 && link(draft, path) != 0 && errno != EEXIST)
		rc = files_fail("create", path, err);
	unlink(draft);
	if (rc == 0)
		rc = files_sync(dirname(draft), err);
	x_free(draft);
	x_free(path);
	return rc;
}

static int
put_first(const char *path, struct err *err)
{
	struct buf old = BUF_INIT(FILE_MAX);
	char fresh[PASSFILE_RANDOM];
	int rc = passfile_generate(fresh, err);

	if (rc == 0)
		rc = files_read(&old, path, err);
	if (rc == 0) {
		char *text = x_asprintf("%s\n" EARLIER "%s", fresh,
		    old.len > 0 ? old.p : "");

		rc = confwrite_replace(path, text, err);
		x_free(text);
	}
	buf_free(&old);
	return rc;
}

/* The lock keeps two changes at once from losing a passphrase. */
int
passfile_renew(const struct conf *conf, struct err *err)
{
	struct arena mem = { NULL };
	struct passfile p;
	int rc = passfile_read(&p, &mem, conf, err), lock = -1;

	if (rc == 0 && p.path == NULL)
		rc = err_set(err, ERR_FAILED, "the backups have no passphrase");
	else if (rc == 0)
		lock =
		    files_lock(dirname(arena_strdup(&mem, p.path)), true, err);
	if (lock >= 0) {
		rc = put_first(p.path, err);
		close(lock);
	}
	arena_free(&mem);
	return lock >= 0 ? rc : -1;
}
