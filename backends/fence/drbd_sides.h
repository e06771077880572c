#ifndef BACKENDS_HASIDES_H
#define BACKENDS_HASIDES_H

#include <limits.h>

#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/ha/fencepeer.h"

/* This host's DRBD resources, and what the handlers know of their peers. */

/* -1 if DRBD does not answer. A resource that is down is not UpToDate. */
int hasides_read(struct fencepeer_side *s, const char *name, struct err *err);
/* The host with the other side; or CONF_NO_HOST. */
uint32_t hasides_peer(const struct conf *conf, const char *name);

/* Those with one peer, at one moment. */
struct hasides {
	struct fencepeer_side *v;
	size_t n;
	char *log_line; /* the kernel's last one before that; or NULL */
};

void hasides_list(struct hasides *l, const struct conf *conf, uint32_t peer);
void hasides_free(struct hasides *l);

/* Records that the peer was off, for the sides that were not connected. */
void hasides_note_off(const struct hasides *l);
/* Whether it has been off since that resource was last connected. */
bool hasides_was_off(const char *name);
/* Whether the peer had no disk when that resource was last connected. */
bool hasides_was_diskless(const char *name);

/* The path of a note, which lasts until a reboot. Returns out. */
const char *
hasides_path(char out[PATH_MAX], const char *name, const char *kind);

#endif
