#ifndef BACKENDS_BUGREPORT_H
#define BACKENDS_BUGREPORT_H

#include <stdio.h>

#include "core/config/conf.h"

/* Writes the text of doctor --report; it blocks. `options` are those that lead
 * another xendeck to the same cluster, and end with NULL. A part that fails is
 * in the text with its error. The caller checks the stream. */
void
bugreport_write(FILE *out, const struct conf *conf, const char *const *options);

#endif
