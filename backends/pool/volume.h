#ifndef BACKENDS_VOLUME_H
#define BACKENDS_VOLUME_H

#include "backends/pool/hostcall.h"

/* Looking at one volume, and changing it, in any kind of pool. */

struct look {
	bool present;
	int64_t bytes;
	const char *id;        /* stays the same through a rename */
	const char *origin;    /* of a snapshot; or "" */
	bool valid;            /* active, and it has not overflowed */
	const char *dependant; /* an LV that its removal would destroy; or "" */
};

/* Waits for a change that is under way on the host. Only a positive answer
 * makes it absent. */
int volume_look(struct look *out, struct taskrun *t, const char *host,
    const char *path, const char *format, struct err *err);

/* Fails if the volume has another id; NULL matches any. */
int volume_check_identity(const struct look *v, const char *path,
    const char *id, struct err *err);

/* An operation of host.sh that changes metadata: words are OPERATION PATH
 * [ARGUMENT...]. One runs at a time in a pool, except while it zeroes, merges
 * or copies data. The other hosts of a shared pool are kept in step. */
int volume_change(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err);
/* Deactivates it on those hosts. */
int volume_release(struct taskrun *t, const char *host, const char *path,
    struct err *err);
/* After a change that broke off: gives the volume back to those hosts. */
int volume_reattach(struct taskrun *t, const char *host, const char *path,
    struct err *err);

/* These look before and afterwards. An id other than NULL must be the
 * volume's. */
int volume_rename(struct taskrun *t, const char *host, const char *path,
    const char *to, const char *id, struct err *err);
int volume_remove(struct taskrun *t, const char *host, const char *path,
    const char *id, struct err *err);

#endif
