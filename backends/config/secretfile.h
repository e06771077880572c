#ifndef BACKENDS_SECRETFILE_H
#define BACKENDS_SECRETFILE_H

#include "core/config/conf.h"

/* The files with passwords and passphrases that a configuration names. */

/* Whether users outside its owner and its group may read or write it. */
bool secretfile_is_open(const char *path);
/* The first one that is open; or NULL. It is the configuration's text. */
const char *secretfile_find_open(const struct conf *c);
/* Closes those that only `after` names. One that belongs to another user stays
 * open, which `status` reports. */
void secretfile_close_new(const struct conf *before, const struct conf *after);

#endif
