#ifndef CORE_INCIDENT_PRIV_H
#define CORE_INCIDENT_PRIV_H

#include "core/alarms/alarm.h"
#include "core/alarms/incident.h"
#include "core/protect/hostfault.h"

/* incident.c. Each addition moves the elements of its array. */
struct incident *incidents_add(struct incidents *all, const struct model *m,
    enum incident_kind kind, uint32_t cluster, const char *subject);
/* The newest of that kind and subject; or NULL. */
struct incident *incidents_last(const struct incidents *all,
    enum incident_kind kind, uint32_t cluster, const char *subject);
/* Returns the VM's row, which is new and waiting if there was none. */
struct incident_vm *incident_add_vm(struct incident *i, struct arena *mem,
    const char *name, const char *from);
enum hostfault incident_fault(enum incident_kind kind);
/* Writes what the journal lacks. */
void incident_save(const struct incident *i, const struct model *m,
    const struct notice_sink *to);
void incident_forget(const struct incident *i, const struct model *m,
    const struct notice_sink *to);

/* incident_follow.c: brings its VMs, `fates` and `repaired` up to date. */
void
incident_follow(struct incident *i, struct arena *mem, const struct model *m);
/* Whether a job wrote that notice after the failure of the incident's host. */
bool incident_precedes(const struct incident *i, const struct notice *n,
    const struct model *m);
bool incident_has_host(const struct incident *i, const struct host *h);
/* Whether the host has not been back since. */
bool incident_awaits(const struct incident *i, const struct host *h,
    const struct model *m);
/* Its first host that is not back; or NULL. */
const struct host *
incident_absentee(const struct incident *i, const struct model *m);
/* Its host, unless that is known to be rid of incident_fault(); or NULL. */
const struct host *
incident_sick_host(const struct incident *i, const struct model *m);
/* The model's VM of that name, even a lost one; or NULL. */
const struct vm *
incident_model_vm(const struct model *m, uint32_t cluster, const char *name);

/* alarm_cause.c: whether a bridge has only just lost a carrier that may have
 * come from a peer. That peer's last report would still show its own end up. */
bool alarms_doubt_uplink(const struct alarms *a, const struct model *m,
    uint32_t host);

#endif
