#ifndef BACKENDS_DRBD_H
#define BACKENDS_DRBD_H

#include "backends/pool/hostcall.h"

/* The other host of the pair; NULL unless the path is in a DRBD pool that this
 * step may change. */
const char *drbd_partner(struct taskrun *t, const char *host, const char *path);
/* As volume_change, under its lock. */
int drbd_change(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err);

/* The rest needs no layer line, and can be repeated after any failure. A path
 * is /dev/drbd/by-res/NAME. */

/* In bytes; -1 and why. */
int64_t drbd_ask_size(struct taskrun *t, const char *host, const char *path,
    struct err *err);

struct drbd_side {
	const char *host;
	const char *pool; /* "GROUP" or "GROUP/THIN-POOL" */
};

/* Reserves a minor on both hosts, with a draft of the resource's file and the
 * LV for its metadata. It touches no data, and DRBD does not see it yet. */
int drbd_prepare(struct taskrun *t, const char *path, int64_t kb,
    const struct drbd_side sides[2], struct err *err);
/* Puts the prepared resource over an idle LV of each host. The two must be
 * equal. Afterwards both sides are Secondary and UpToDate. */
int drbd_cover(struct taskrun *t, const char *path, const char *const hosts[2],
    const char *const lvs[2], struct err *err);
/* Takes away whatever that host has of the resource, also a draft. If it has
 * the data, that becomes `lv`, whether or not it is current; NULL removes it.
 */
int drbd_uncover(struct taskrun *t, const char *path, const char *host,
    const char *lv, struct err *err);

/* Gives a host without the resource an empty side, which DRBD fills from the
 * survivor. The resource is fenced afterwards, so both must be set up. */
int drbd_add_side(struct taskrun *t, const char *path, const char *survivor,
    struct drbd_side empty, struct err *err);
/* Rewrites both files with fencing, and applies them to the running resource.
 */
int drbd_upgrade(struct taskrun *t, const char *path,
    const char *const hosts[2], struct err *err);

#endif
