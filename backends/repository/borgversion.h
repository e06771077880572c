#ifndef BACKENDS_BORGVERSION_H
#define BACKENDS_BORGVERSION_H

#include <stdbool.h>

#include "core/base/err.h"

/* The version of a borg, as a number that can be compared. */

#define BORGVERSION(major, minor, patch)                                       \
	((major)*1000000L + (minor)*1000L + (patch))

/* Reads the output of `borg --version`; -1 if it has no version. */
long borgversion_parse(const char *text);
/* Whether xendeck can use that version. */
bool borgversion_is_supported(long version);
/* Asks this machine's borg; -1 and why. */
long borgversion_ask(struct err *err);
/* Returns -1 and why, unless this machine's borg has a supported version. */
int borgversion_check(struct err *err);

#endif
