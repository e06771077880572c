#ifndef BACKENDS_PASSFILE_H
#define BACKENDS_PASSFILE_H

#include "core/base/arena.h"
#include "core/base/err.h"
#include "core/config/conf.h"

/* The file with the passphrase of the backups. */

enum { PASSFILE_RANDOM = 36 };

struct passfile {
	const char *path; /* NULL: there is none */
	/* The present passphrase, "" without a file; then the earlier ones, the
	 * newest first. */
	const char **v;
	size_t n;
};

/* The file that the settings name, else the default one if it exists; or NULL.
 */
const char *passfile_path(struct arena *mem, const struct conf *conf);
/* Fails if the file is unreadable or has no passphrase. */
int passfile_read(struct passfile *p, struct arena *mem,
    const struct conf *conf, struct err *err);
/* Sets p->v and p->n from a file's text. */
void passfile_parse(struct passfile *p, struct arena *mem, const char *text);
/* Whether p has each passphrase of the other. */
bool passfile_covers(const struct passfile *p, const struct passfile *other);
int passfile_generate(char out[PASSFILE_RANDOM], struct err *err);
/* Creates the default file with a random passphrase, unless it exists. */
int passfile_create(const struct conf *conf, struct err *err);
/* Puts a random passphrase before those that the file has. */
int passfile_renew(const struct conf *conf, struct err *err);

#endif
