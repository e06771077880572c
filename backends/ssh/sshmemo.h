#ifndef BACKENDS_SSHMEMO_H
#define BACKENDS_SSHMEMO_H

#include <stdbool.h>
#include <stddef.h>

/* Both take a host's name in known_hosts. */

/* Notes why libssh2 could not log in there. A failure costs only time. */
void sshmemo_put(const char *known_as, const char *why);
/* Whether this user has noted that in the last minutes; if so, gives why. */
bool sshmemo_get(const char *known_as, char *why, size_t size);

#endif
