#ifndef BACKENDS_CONFREAD_H
#define BACKENDS_CONFREAD_H

#include <stddef.h>

#include "core/config/conf.h"
#include "core/config/conf_errors.h"
#include "core/config/confdoc.h"

/* Reads a configuration file into conf, which is as conf_init left it, and
 * adds all that is wrong with it to errs, which is initialised. 0, or -1; then
 * conf is again as conf_init leaves it, and errs is not empty. */
int confread_file(const char *path, struct conf *conf,
    struct conf_errors *errs);

/* The same with the file that is there: the user's (XDG_CONFIG_HOME, else
 * ~/.config), else the system's; but before both, the one that ha enable has
 * given this host. *path becomes the name of the file that was
 * read, for x_free, or NULL when there is none. */
int confread_default(char **path, struct conf *conf,
    struct conf_errors *errs);

/* The file that confread_default reads, or where a new one belongs. To be freed. */
char *confread_default_path(void);

/* The same with a text in memory; name stands for its file. */
int confread_text(const char *name, const char *p, size_t n,
    struct conf *conf, struct conf_errors *errs);

/* The same with what conf_print made of a session's configuration. The checks across
 * settings are left out, as a session may have taken over only a part of an edit. */
int confread_printed(const char *path, const char *settings, struct conf *conf,
    struct conf_errors *errs);

/* The same with edited texts in place of their files. */
int confread_doc(const struct confdoc *d, struct conf *conf,
    struct conf_errors *errs);
/* The same with whatever c was read from; and only the stamp that it would get. */
int confread_again(const struct conf *c, struct conf *conf,
    struct conf_errors *errs);
void confread_stamp(char out[CKSUM_TEXT], const struct conf *c);

#endif
