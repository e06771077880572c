#ifndef CORE_BASE_NEXTCOMMAND_H
#define CORE_BASE_NEXTCOMMAND_H

#include "core/base/err.h"

/* Ends the sentence of *e, which may be NULL, with the command that removes its
 * cause: ": xendeck stop 'my vm'". The console offers that command. Returns -1.
 */
int nextcommand_add(struct err *e, const char *command, const char *name);

#endif
