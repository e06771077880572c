/* Saves changes to a configuration, once the reader has accepted the result. */
#include "backends/config/confwrite.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/config/confread.h"
#include "backends/config/conftext.h"
#include "backends/config/secretfile.h"
#include "backends/os/groupdir.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/weburl.h"

enum { LOCK_TRIES = 100, LOCK_MS = 20 };

/* Always -1. Frees the errors. */
static int
first_error(struct conf_errors *errs, const char *lead, struct err *err)
{
	err_set(err, ERR_CONF, "%s%s", lead,
	    errs->n > 0 ? errs->v->text : "it cannot be read");
	conf_errors_free(errs);
	return -1;
}

static int
load(struct confdraft *d, const struct conf *c, const char *stamp,
    struct err *err)
{
	struct conf_errors errs;
	struct conftext text;
	char now[CKSUM_TEXT];

	if (c->fixed != NULL)
		return err_set(err, ERR_REFUSED, "%s", c->fixed);
	conf_errors_init(&errs);
	conftext_init(&text);
	text.copies = &d->doc;
	conftext_reread(&text, c, &errs);
	conftext_stamp(now, &text);
	conftext_free(&text);
	if (errs.n > 0)
		return first_error(&errs,
		    "the configuration has changed, and has an error now: ",
		    err);
	if (c->text == NULL && strcmp(now, stamp) != 0)
		err_set(&d->obstacle, ERR_REFUSED,
		    "%s has changed since xendeck read it", d->doc.files->path);
	return 0;
}

static bool
is_changed(const struct confdoc_file *f)
{
	return strcmp(f->before, f->text) != 0;
}

/* root could replace a file without write permission too, but is not meant to.
 */
static bool
is_writable(const char *path)
{
	char real[PATH_MAX];
	struct stat st;

	return realpath(path, real) != NULL && stat(real, &st) == 0 &&
	    (st.st_mode & 0222) != 0 && access(real, W_OK) == 0 &&
	    access(dirname(real), W_OK) == 0;
}

static bool
is_same_file(const char *a, const char *b)
{
	struct stat x, y;

	return stat(a, &x) == 0 && stat(b, &y) == 0 && x.st_dev == y.st_dev &&
	    x.st_ino == y.st_ino;
}

static void
find_obstacle(struct confdraft *d)
{
	const struct confdoc_file *end = d->doc.files + d->doc.nfiles;

	for (const struct confdoc_file *f = d->doc.files; f < end; f++) {
		if (!is_changed(f))
			continue;
		if (!is_writable(f->path))
			err_set(&d->obstacle, ERR_REFUSED, "%s is read-only",
			    f->path);
		for (const struct confdoc_file *o = d->doc.files; o < end; o++)
			if (o != f && is_same_file(o->path, f->path))
				err_set(&d->obstacle, ERR_REFUSED,
				    "%s is included in several places, which "
				    "would all change",
				    f->path);
	}
}

int
confwrite_draft(struct confdraft *d, const struct conf *c, const char *stamp,
    const char *changes, struct err *err)
{
	struct conf_errors errs;

	*d = (struct confdraft){ .obstacle.kind = ERR_NONE };
	conf_init(&d->conf);
	if (load(d, c, stamp, err) != 0 ||
	    confedit_apply(&d->doc, changes, err) != 0)
		return -1;
	conf_errors_init(&errs);
	errs.check = c->check;
	d->conf.sim.demo = c->sim.demo;
	d->conf.sim.sandbox = c->sim.sandbox;
	if (confread_doc(&d->doc, &d->conf, &errs) != 0)
		return first_error(&errs, "", err);
	if (c->text == NULL)
		find_obstacle(d);
	return 0;
}

void
confwrite_free(struct confdraft *d)
{
	confdoc_free(&d->doc);
	conf_free(&d->conf);
}

/* --- Files --- */

static int
fail(const char *path, struct err *err)
{
	return err_set(err, ERR_FAILED, "cannot write %s: %s", path,
	    strerror(errno));
}

static int
open_directory_of(const char *path)
{
	char real[PATH_MAX];

	return realpath(path, real) == NULL ?
	    -1 :
	    open(dirname(real), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

static void
sync_directory_of(const char *path)
{
	int fd = open_directory_of(path);

	if (fd >= 0) {
		fsync(fd);
		close(fd);
	}
}

/* Only root can keep another user as the owner. */
static bool
take_rights(int fd, const struct stat *like)
{
	return (fchown(fd, like->st_uid, like->st_gid) == 0 ||
		   fchown(fd, (uid_t)-1, like->st_gid) == 0) &&
	    fchmod(fd, like->st_mode & 0777) == 0;
}

static int
replace(const char *path, const char *text, const struct stat *like,
    struct err *err)
{
	char *temporary = x_asprintf("%s.XXXXXX", path);
	int fd = mkstemp(temporary), rc = 0;

	if (fd < 0 || !take_rights(fd, like) || dprintf(fd, "%s", text) < 0 ||
	    fsync(fd) != 0 || rename(temporary, path) != 0)
		rc = fail(path, err);
	if (fd >= 0 && rc != 0)
		unlink(temporary);
	if (fd >= 0)
		close(fd);
	sync_directory_of(path);
	x_free(temporary);
	return rc;
}

int
confwrite_replace_secret(const char *path, const char *text, struct err *err)
{
	char real[PATH_MAX];
	struct stat st;

	if (realpath(path, real) == NULL || stat(real, &st) != 0)
		return fail(path, err);
	st.st_mode &= ~(mode_t)S_IRWXO;
	return replace(real, text, &st, err);
}

/* Only new lines count, since a comment may have had a URL all along. */
bool
confwrite_has_secret(const struct confdoc_file *f)
{
	bool has = false;

	for (const char *s = f->text; !has && *s != '\0';
	     s = str_next_line(s)) {
		char *line = x_strndup(s, strcspn(s, "\n"));

		has = strstr(f->before, line) == NULL && weburl_hide(&line);
		x_free(line);
	}
	return has;
}

/* A symbolic link stays one. */
static int
write_file(const struct confdoc_file *f, const char *suffix, const char *text,
    struct err *err)
{
	char real[PATH_MAX], *path;
	struct stat st;
	int rc;

	if (!is_changed(f))
		return 0;
	if (realpath(f->path, real) == NULL || stat(real, &st) != 0)
		return fail(f->path, err);
	if (confwrite_has_secret(f))
		st.st_mode &= ~(mode_t)S_IRWXO;
	path = x_asprintf("%s%s", real, suffix);
	rc = replace(path, text, &st, err);
	x_free(path);
	return rc;
}

/* Only all files together were checked, so a failure takes the others back. */
static int
write_files(const struct confdoc *d, struct err *err)
{
	for (size_t i = 0; i < d->nfiles; i++)
		if (write_file(&d->files[i], ".old", d->files[i].before, err) !=
		    0)
			return -1;
	for (size_t i = 0; i < d->nfiles; i++) {
		if (write_file(&d->files[i], "", d->files[i].text, err) == 0)
			continue;
		while (i-- > 0)
			write_file(&d->files[i], "", d->files[i].before, NULL);
		return -1;
	}
	return 0;
}

/* Against another xendeck. A console must not wait long. */
static int
lock(const char *path, struct err *err)
{
	int fd = open_directory_of(path);

	if (fd < 0)
		return fail(path, err);
	for (int i = 0; i < LOCK_TRIES; i++) {
		if (flock(fd, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK)
			return fd;
		poll(NULL, 0, LOCK_MS);
	}
	close(fd);
	return err_set(err, ERR_FAILED,
	    "another program is changing %s; try again", path);
}

int
confwrite_save(struct conf *c, const char *stamp, const char *changes,
    struct buf *lines, struct err *err)
{
	struct confdraft d;
	int fd = -1, rc;

	if (c->file != NULL && (fd = lock(c->file, err)) < 0)
		return -1;
	if ((rc = confwrite_draft(&d, c, stamp, changes, err)) == 0) {
		confedit_put_difference(lines, &d.doc);
		if (d.obstacle.kind != ERR_NONE)
			rc =
			    err_set(err, d.obstacle.kind, "%s", d.obstacle.msg);
		else if (c->text != NULL)
			x_replace(&c->text, d.doc.files->text);
		else if ((rc = write_files(&d.doc, err)) == 0)
			secretfile_close_new(c, &d.conf);
	}
	confwrite_free(&d);
	if (fd >= 0)
		close(fd);
	return rc;
}

int
confwrite_secret(const char *path, const char *text, struct err *err)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600),
	    rc = 0;

	if (fd < 0)
		return fail(path, err);
	groupdir_share_file(fd, path);
	if (dprintf(fd, "%s\n", text) < 0 || fsync(fd) != 0) {
		rc = fail(path, err);
		unlink(path);
	}
	close(fd);
	return rc;
}
