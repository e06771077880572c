#ifndef CORE_PACEMAKER_H
#define CORE_PACEMAKER_H

#include "core/base/err.h"
#include "core/model/model.h"

/* What the hosts report of Pacemaker. share/doc/internals/wire.md lists the
 * facts. */

bool pacemaker_is_declared(const struct model *m, uint32_t cluster);
bool pacemaker_runs(const struct model *m, uint32_t host);
/* A live host that reports Pacemaker's whole state, preferably one with quorum;
 * or MODEL_NONE. */
uint32_t pacemaker_host(const struct model *m, uint32_t cluster);
/* The same by the hosts' last answers, so that a slow query moves no alarm. */
uint32_t pacemaker_reporter(const struct model *m, uint32_t cluster);
/* As pacemaker_host if xendeck may act through it; else MODEL_NONE and why not.
 */
uint32_t
pacemaker_usable(const struct model *m, uint32_t cluster, struct err *err);
/* Returns -1, and why pacemaker_host found none. */
int pacemaker_unknown(const struct model *m, uint32_t cluster, struct err *err);

/* These go by what the host `via` reports, and return NULL if there is none. */
const char *pacemaker_node(const struct model *m, uint32_t via, uint32_t host);
const char *
pacemaker_resource(const struct model *m, uint32_t via, const char *vm);
/* The VM's resource, unless Pacemaker has been told to leave it alone. */
const char *
pacemaker_managed(const struct model *m, uint32_t via, const char *vm);

/* -1 if Pacemaker manages the VM, or if that is unknown and possible. */
int pacemaker_check_unmanaged(const struct model *m, uint32_t cluster,
    const char *vm, struct err *err);

/* The resources of ha = "hosts". */
#define PACEMAKER_GUARD "xd-.guard"
#define PACEMAKER_POWER "xd-.power"

bool pacemaker_has_guard(const struct model *m, uint32_t cluster);
/* The other member on which Pacemaker runs guard; or NULL. */
const struct host *
pacemaker_guard_elsewhere(const struct model *m, uint32_t cluster);
/* Whether it runs guard, although these settings do not say so. */
bool pacemaker_is_bypassed(const struct model *m, uint32_t cluster);
/* -1 unless Pacemaker, as that host reports it, would fence a lost host and
 * could run guard on this one. */
int
pacemaker_check_guard(const struct model *m, uint32_t host, struct err *err);
/* The same by its last answer, while Pacemaker is merely slow. */
int
pacemaker_check_armed(const struct model *m, uint32_t host, struct err *err);

/* The shell command that undoes a change which keeps that host from running
 * guard; NULL if none is known. `ha enable` undoes all, but needs every host.
 */
const char *pacemaker_undo(const struct model *m, uint32_t host);

/* Whether a host is silent that may have run guard, which has not spoken since.
 * A copy of guard's last promise then means nothing. */
bool pacemaker_may_have_lost_guard(const struct model *m);

enum pacemaker_view {
	PACEMAKER_ABSENT, /* or unknown */
	PACEMAKER_MEMBER,
	PACEMAKER_FENCING,
};

/* What the reachable hosts' Pacemaker makes of that host now. */
enum pacemaker_view pacemaker_view_of(const struct model *m, uint32_t host);

/* The values of a node's row, which crmxml.c writes. */
#define PACEMAKER_ONLINE      "ok online"
#define PACEMAKER_STANDBY     "ok standby"
#define PACEMAKER_MAINTENANCE "ok maintenance"
#define PACEMAKER_UNCLEAN     "critical lost and not yet fenced"

#endif
