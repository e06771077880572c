#ifndef BACKENDS_FENCE_DRBD_SIDES_H
#define BACKENDS_FENCE_DRBD_SIDES_H

#include <limits.h>

#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/ha/fencepeer.h"

/* This host's DRBD resources, and what the handlers know of their peers. */

/* -1 if DRBD does not answer. A resource that is down is not UpToDate. */
int
drbd_sides_read(struct fencepeer_side *s, const char *name, struct err *err);
/* The host with the other side; or CONF_NO_HOST. */
uint32_t drbd_sides_peer(const struct conf *conf, const char *name);

/* Those with one peer, at one moment. */
struct drbd_sides {
	struct fencepeer_side *v;
	size_t n;
	char *log_line; /* the kernel's last one before that; or NULL */
};

/* -1 and an empty list if DRBD is loaded, but does not answer. Free it in any
 * case. */
int drbd_sides_list(struct drbd_sides *l, const struct conf *conf,
    uint32_t peer, struct err *err);
void drbd_sides_free(struct drbd_sides *l);

/* Records that the peer was off, for the sides that were not connected. */
void drbd_sides_note_off(const struct drbd_sides *l);
/* Whether it has been off since that resource was last connected. */
bool drbd_sides_was_off(const char *name);
/* Whether the peer had no disk when that resource was last connected. */
bool drbd_sides_was_diskless(const char *name);

/* The path of a note, which lasts until a reboot. Returns out. */
const char *
drbd_sides_path(char out[PATH_MAX], const char *name, const char *kind);

#endif
