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
	size_t flawed_line; /* for passfile_check_new; or 0 */
};

/* The file that the settings name, else the default one if it exists; or NULL.
 */
const char *passfile_path(struct arena *mem, const struct conf *conf);
/* Fails if the file is unreadable or has no passphrase. */
int passfile_read(struct passfile *p, struct arena *mem,
    const struct conf *conf, struct err *err);
/* Sets p->v and p->n from a file's text. */
void passfile_parse(struct passfile *p, struct arena *mem, const char *text);
/* Whether that is the present passphrase, perhaps with the CR or byte order
 * mark of its line. A repository that has it so is left as it is. */
bool passfile_is_present(const struct passfile *p, struct arena *mem,
    const char *passphrase);
/* For a file that has encrypted nothing yet: fails if its owner could take
 * another text for the passphrase. */
int passfile_check_new(const struct passfile *p, struct err *err);
/* Whether p has each passphrase of the other. */
bool passfile_covers(const struct passfile *p, const struct passfile *other);
int passfile_generate(char out[PASSFILE_RANDOM], struct err *err);
/* Creates the default file with a random passphrase, unless it exists. */
int passfile_create(const struct conf *conf, struct err *err);
/* Puts a random passphrase before those that the file has. */
int passfile_renew(const struct conf *conf, struct err *err);

#endif
