#ifndef CORE_CONFFILES_H
#define CORE_CONFFILES_H

#include "core/config/confkey.h"

/* The files that a configuration names, and that whoever runs guard needs. The
 * table of settings decides: see `enum conf_file`. */

enum { CONFFILES_PATH = 1024 };

struct conffile {
	struct confkey key;
	const void *entry; /* the struct that has the setting */
	char path[CONFFILES_PATH];
	bool is_whole;   /* the setting is that path, so it can name a copy */
	bool may_differ; /* each host may have its own, such as an SSH key */
	bool on_peers;   /* only the peers of the fenced host read it */
};

/* Calls `visit` for each, until that returns non-zero; returns that result. */
int conffiles_each(const struct conf *c,
    int (*visit)(void *arg, const struct conffile *f), void *arg);

#endif
