#ifndef CORE_DOCTOR_H
#define CORE_DOCTOR_H

#include "core/alarms/alarm.h"
#include "core/commands/probe.h"
#include "core/doctor/findings.h"
#include "core/protect/remedy.h"

/* Checks how hosts, VMs and clusters are set up. The caller collects the probes
 * with the ask functions, runs them, and passes the answers to the checks. */

struct doctor {
	const struct model *m;
	const struct probes *probes;
	struct findings found;
	struct remedy_checks checks;
	struct nameindex sampled,
	    fit; /* hosts, by the needs of doctor_sample.h */
};

/* Each round needs the answers to the one before. */
enum doctor_round {
	DOCTOR_ASK_KNOWN, /* the hosts that know the VM; list the pools
			     meanwhile */
	DOCTOR_ASK_SAMPLES,
	DOCTOR_ASK_REST,
	DOCTOR_ROUNDS,
};

void doctor_free(struct doctor *d);

/* lines has one buffer per host. */
void
doctor_ask_host(struct buf *lines, const struct model *m, const struct host *h);
void doctor_ask_vm(struct buf *lines, struct doctor *d, enum doctor_round round,
    const struct vm *vm);

/* Also reads PROBE_POWER, for a host with fence devices. */
void doctor_host(struct doctor *d, const struct host *h);
void doctor_vm(struct doctor *d, const struct vm *vm);
void doctor_cluster(struct doctor *d, uint32_t cluster);
void doctor_rules(struct doctor *d);
/* Needs the inventory of pools. */
void doctor_pool(struct doctor *d, const struct conf_pool *pool);
/* So does this. */
void doctor_leftovers(struct doctor *d);
void doctor_alarms(struct doctor *d, const struct alarms *alarms);
/* exists: for a program's name, or a pattern of absolute paths. */
void doctor_tools(struct doctor *d, bool (*exists)(const char *name));
/* fault: why this machine's borg is unfit; NULL if it is fit. */
void doctor_borg(struct doctor *d, const char *fault);
/* missing: why libguestfs cannot work on this machine; NULL if it can. */
void doctor_libguestfs(struct doctor *d, const char *missing);
/* The parts of the inventory that the checks need. */
unsigned doctor_wants(const struct model *m);
/* Call it last. A topic becomes unknown if a host has not given all that the
 * topic rests on. */
void doctor_evidence(struct doctor *d);

#endif
