#ifndef CORE_CONF_NAMES_H
#define CORE_CONF_NAMES_H

#include <stdbool.h>
#include <stddef.h>

#include "core/config/conf_errors.h"

/* The names of one kind that a configuration defines, each with its place. */

struct conf_name {
	const char *name, *file; /* borrowed */
	int line;
	size_t index; /* which one it was of those given to conf_names_add */
};

struct conf_names {
	const char *what;    /* "host" */
	struct conf_name *v; /* sorted by name, then index */
	size_t n;
	size_t seen;         /* with those that were passed over */
};

void conf_names_init(struct conf_names *t, const char *what, size_t most);
void conf_names_free(struct conf_names *t);
void conf_names_add(struct conf_names *t, const char *name, const char *file,
    int line); /* "" is passed over */
/* Sorts, once all are there, and complains of those defined twice. */
void conf_names_done(struct conf_names *t, struct conf_errors *errs);

/* The first of that name, or NULL. */
const struct conf_name *conf_names_find(const struct conf_names *t,
    const char *name);
/* Complains, and returns false, when name is given but in no table. */
bool conf_names_refer(struct conf_errors *errs, const struct conf_names *t,
    const char *name, const char *file, int line, const char *who);

#endif
