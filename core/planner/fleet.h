#ifndef CORE_FLEET_H
#define CORE_FLEET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/arena.h"

/* One cluster as planners see it: numbers and rules, nothing else. It is made
 * of a model and a configuration (core/planner/fleet_model.h) or by hand, sealed, and
 * then only read. Sealing sorts hosts and VMs by name, so that nothing that is
 * planned depends on the order in which they came. */

#define FLEET_NONE UINT32_MAX

enum { FLEET_EXPENDABLE = 7 }; /* so are VMs from that priority on, without a rule */

enum fleet_use {
	FLEET_OPEN,   /* takes VMs */
	FLEET_CLOSED, /* keeps what it has and takes nothing: its figures are
	               * old */
	FLEET_EMPTY,  /* takes nothing: it is kept empty for maintenance; what is
	               * still there may leave */
	FLEET_DOWN,   /* dead: nothing runs there any more */
};

struct fleet_host {
	const char *name;  /* unique */
	uint32_t id;       /* the caller's */
	enum fleet_use use;
	bool silent;       /* it may be dead */
	int64_t mem_kb;    /* for VMs: without its own */
	int64_t own_kb;    /* dom0's, Xen's and the reserve */
	int64_t idle_kb;   /* of that, what is free; negative if dom0 can shrink */
	int32_t cpus;      /* physical */
	int32_t vcpus_max; /* of all its VMs together; INT32_MAX: no limit */
	uint32_t kind;     /* of processor: live migration stays within one */
};

/* No rule is against it, but that host cannot take the VM, as was found out
 * when it was asked. */
struct fleet_refusal {
	uint32_t host;
	bool cold;         /* nor if it is shut down and started there */
	const char *why;   /* a sentence without its full stop */
};

struct fleet_vm {
	const char *name;  /* unique */
	uint32_t id;       /* the caller's */
	int64_t mem_kb;    /* while it runs on */
	int64_t start_kb;  /* once it is started anew, from its definition: at
	                    * least mem_kb, which may have been reduced */
	int64_t copy_kb;   /* of local disks that a move copies; 0: it has none */
	int32_t vcpus;
	int32_t load;      /* per mille of one pCPU, measured; -1: unknown */
	uint32_t at;       /* the host that it runs on, or FLEET_NONE */
	bool wanted;       /* it is to run */
	bool expendable;   /* may be stopped to make room for a more important
	                    * one */
	bool by_priority;  /* it is so, or not, for its priority alone */
	bool away;         /* it left its home, prefer[0], for that one's
	                    * maintenance */
	uint32_t gave_way; /* the host for whose maintenance it was stopped, to
	                    * make room: it starts when that is over; FLEET_NONE */
	uint8_t priority;  /* 1 the most important .. 9 */
	uint8_t order;     /* tier in which it is started: lower ones first */
	/* When a later tier may start: as core/config/ready.h has it, within so many
	 * seconds; NULL: when it runs. */
	const char *ready;
	int32_t ready_s;
	bool ready_must;   /* else no later tier is started */
	/* How it may be brought from one host to another: neither means never.
	 * Where both would do it goes live. */
	bool live;         /* migrated, between hosts of one kind */
	bool cold;         /* shut down, started there */
	/* Why it may only be moved cold, "its rule says so"; NULL: nobody has
	 * said. A constant. */
	const char *only_cold;
	/* Why it is neither now, "it is paused"; NULL: its rule says so. A constant. */
	const char *stuck;
	bool leaving;      /* it is being migrated already, off `at` */
	/* Why it is started nowhere though its host is down: another has a
	 * domain of it, or none has its disks and bridges. Then no other
	 * host is allowed. NULL: neither. */
	const char *claimed;
	/* Before that time, "22:00", it is only moved when something needs it;
	 * NULL: whenever it may be moved at all. */
	const char *not_before;
	bool asked;        /* somebody wants this one moved: that is need enough */
	/* The hosts that it had rather be on, the dearest (its home) first. */
	const uint32_t *prefer;
	/* How dear each is, from 0 on, where some are equally dear; NULL: 0, 1,
	 * 2, ... */
	const uint32_t *rank;
	size_t nprefer;
	/* Those that it may run on: a bit per host; NULL: all. */
	const uint64_t *allowed;
	/* By host: "its replica of 14:02:10, 48 s old", or NULL. NULL: none. */
	const char **replicas;
	/* Likewise: "leaves out the missing CD a.iso", in a failover to there. */
	const char **caveats;
	/* What its start does about a migration that has lost a host; or NULL. */
	const char *cut;
	bool held; /* by a job, so a failover leaves it to the next one */
	bool lossless; /* its mirror has every acknowledged write */
	const struct fleet_refusal *refused;
	size_t nrefused;
	/* Groups that it is in; filled by fleet_seal. */
	uint32_t *groups;
	size_t ngroups;
};

struct fleet_group {
	const char *name;
	bool apart;        /* no two on one host; else all on one */
	bool hard;         /* holds at every moment (together: at the end); else
	                    * it is kept where that costs nothing dearer */
	const uint32_t *vms;
	size_t n;
};

struct fleet {
	struct fleet_host *hosts;
	size_t nhosts, hosts_cap;
	struct fleet_vm *vms;
	size_t nvms, vms_cap;
	struct fleet_group *groups;
	size_t ngroups, groups_cap;
	/* At once; 0: no limit. */
	uint32_t migrations_host, migrations;
	uint32_t starts_host, starts;
	uint32_t failures; /* of hosts at once, for which there is to be room */
	int64_t rate_kb_s; /* of a live migration, to tell how long it takes */
	bool with_disks;   /* moves may copy local disks */
	struct arena mem;  /* all names, lists and bits of it */
};

/* Limits and rate get defaults; nothing is in it. */
void fleet_init(struct fleet *f);
void fleet_free(struct fleet *f);

/* Each adds one with its defaults (open, wanted, priority 5, live) and returns
 * it, to be filled in: a pointer that holds until the next is added. Names and
 * lists are copied by fleet_seal and only have to live until then; hosts and VMs
 * are meant by the order in which they were added. */
struct fleet_host *fleet_add_host(struct fleet *f, const char *name);
struct fleet_vm *fleet_add_vm(struct fleet *f, const char *name);
struct fleet_group *fleet_add_group(struct fleet *f, const char *name);

/* Sorts, and translates every index into the new order. Once, at the end. */
void fleet_seal(struct fleet *f);

/* That host is the dearest from now on, and its own wishes come after it. The lists
 * are mem's. */
void fleet_set_home(struct arena *mem, struct fleet_vm *vm, uint32_t home);

/* Of a sealed one; FLEET_NONE: no such name. */
uint32_t fleet_find_host(const struct fleet *f, const char *name);
uint32_t fleet_find_vm(const struct fleet *f, const char *name);

/* Whether a hard group keeps the two, which are not the same, on different hosts. */
bool fleet_apart(const struct fleet *f, uint32_t a, uint32_t b);
/* Whether one wants them on the same. */
bool fleet_together(const struct fleet *f, uint32_t a, uint32_t b);

/* NULL: that host has not refused it. */
static inline const struct fleet_refusal *
fleet_refusal(const struct fleet_vm *vm, uint32_t host)
{
	for (size_t i = 0; i < vm->nrefused; i++)
		if (vm->refused[i].host == host)
			return &vm->refused[i];
	return NULL;
}

static inline bool
fleet_allows(const struct fleet_vm *vm, uint32_t host)
{
	const struct fleet_refusal *no = fleet_refusal(vm, host);

	return (vm->allowed == NULL ||
	    (vm->allowed[host / 64] >> (host % 64) & 1) != 0) &&
	    (no == NULL || !no->cold);
}

/* How dear the host is to the VM: from 0, its home, to what all have that it
 * does not prefer. */
static inline uint32_t
fleet_rank(const struct fleet_vm *vm, uint32_t host)
{
	uint32_t i = 0;

	while (i < vm->nprefer && vm->prefer[i] != host)
		i++;
	if (vm->rank == NULL || i == 0)
		return i;
	return i < vm->nprefer ? vm->rank[i] : vm->rank[i - 1] + 1;
}

/* FLEET_NONE: no host is dearer than all others. */
static inline uint32_t
fleet_home(const struct fleet_vm *vm)
{
	if (vm->nprefer == 0 ||
	    (vm->rank != NULL && vm->nprefer > 1 && vm->rank[1] == 0))
		return FLEET_NONE;
	return vm->prefer[0];
}

#endif
