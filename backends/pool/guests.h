#ifndef BACKENDS_GUESTS_H
#define BACKENDS_GUESTS_H

#include "backends/step/taskrun.h"

/* Domains, as storage steps need them. */

struct guest {
	bool present, paused;
	const char *domid;
};

int guests_look(struct guest *out, struct taskrun *t, const char *host,
    const char *name, struct err *err);
/* Runs an operation that takes a name first, and answers as `domain` does. */
int guests_ask(struct guest *out, struct taskrun *t, const char *host,
    const char *const *words, struct err *err);

#endif
