#ifndef CORE_STARTER_H
#define CORE_STARTER_H

#include "core/base/buf.h"
#include "core/base/err.h"

#include <stdbool.h>

/* A first configuration of one cluster, from hosts named on the command line.
 */

enum { STARTER_HOSTS_MAX = 256, STARTER_NAME = 64, STARTER_ADDRESS = 254 };

struct starter_host {
	char name[STARTER_NAME];
	char address[STARTER_ADDRESS]; /* "": this machine */
	char user[STARTER_NAME];       /* "": the one in ssh_config */
	int port;                      /* 0: the one in ssh_config */
	char comment[160];             /* one line, or "" */
	const char *migration_address; /* numeric and borrowed; or NULL */
};

/* Starts zeroed. */
struct starter {
	struct starter_host *hosts;
	size_t n, cap;
	const char *cluster; /* borrowed; NULL: "default" */
	bool has_ha;         /* ha enable has set them up */
};

void starter_free(struct starter *s);

/* Adds "[USER@]HOST[:PORT],...". A host without a user gets the previous
 * host's. */
int starter_add(struct starter *s, const char *list, struct err *err);
void starter_add_local(struct starter *s, const char *hostname);
/* Names a host, if the name is valid and unused. */
void starter_rename(struct starter *s, size_t i, const char *name);
/* The same for one that has only a numeric address. */
void starter_name(struct starter *s, size_t i, const char *hostname);

/* Initialises out with the text of the file. */
void starter_text(struct buf *out, const struct starter *s);

#endif
