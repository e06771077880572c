#ifndef CORE_RISK_H
#define CORE_RISK_H

#include <stdbool.h>

/* A risk is a consequence of a plan that its command's name does not promise.
 * The planner declares it. Only its own option or its typed word accepts it,
 * never --yes. See share/doc/internals/jobs.md. */

enum risk {
	RISK_NONE,
	RISK_LOSS,       /* it destroys data that exists nowhere else */
	RISK_FOREIGN,    /* it uses another VM's data */
	RISK_UNVERIFIED, /* it cuts power through an unverified fence device */
	RISK_PLAINTEXT,  /* a copy is not encrypted, although its source is */
	RISK_EXPOSED,    /* guests could read a disk's traffic */
	RISK_REJECTED,   /* it starts disks that a rewind has rejected */
	RISK_CONTROLLER, /* it may take a domain controller back in time */
	RISK_TWICE,      /* a host that boots may start a second copy */
	RISK_TWIN,       /* a VM starts with another machine's identity */
	RISK_STALE,      /* a VM starts from data that may be outdated */
	RISK_UNWRITTEN,  /* it loses what a guest has only in memory */
	RISK_KINDS,
};

#define RISK_BIT(kind) (1u << (kind))

struct risk_info {
	const char *word; /* that the operator types */
	/* The flag that accepts it. Without one, the command must be worded so
	 * that its planner declares no risk, and `instead` says how. */
	const char *option, *instead;
};

extern const struct risk_info risk_infos[RISK_KINDS];

/* Those of one plan; {0} has none. */
struct risks {
	char *why[RISK_KINDS]; /* a line for each place; NULL: not declared */
	unsigned allowed;      /* the bits of those promised or accepted */
};

/* Declares one. The text names the VM or host, and has no final period. */
void risks_add(struct risks *r, enum risk kind, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Adds what `from` declares, but not what it allows. */
void risks_merge(struct risks *to, const struct risks *from);
void risks_free(struct risks *r);

/* The bits of those that are declared, and not allowed. */
unsigned risks_open(const struct risks *r);

#endif
