#ifndef CORE_SAFETY_PRIV_H
#define CORE_SAFETY_PRIV_H

/* What the rules' own files share; nobody else includes this. */

#include <string.h>

#include "core/model/mentions.h"
#include "core/safety/safety.h"

/* Of which VM, and what counts as current. */
struct question {
	const struct model *m;
	uint32_t cluster;
	const struct uuid *uuid;
	const char *name;
	struct mono since;
	const struct vm_copy *but; /* the domain that is asked for; or NULL */
	uint32_t on;       /* where it is to be; MODEL_NONE */
};

struct sighting {
	const struct vm *vm;
	const struct vm_copy *copy; /* NULL: none */
};

/* NULL: unknown, and like no other. */
static inline bool
safety_same_name(const char *a, const char *b)
{
	return a != NULL && b != NULL && strcmp(a, b) == 0;
}

/* By either UUID or name: xl makes a UUID up for a definition that names none. */
bool safety_is_meant(const struct question *q, const struct vm *vm);
/* All such VMs. The caller frees v. */
struct mentions_vms safety_meant(const struct question *q);
/* Another domain of it that a live host shows. */
struct sighting safety_find(const struct question *q);
/* No host has shown another one, be it silent by now. One that a live host shows as
 * spent does not count. */
bool safety_is_alone(const struct question *q);
/* Whether the host's last word had a domain that is, or might be, of it. */
bool safety_was_on(const struct question *q, uint32_t host);
/* How the last domain of it that is gone went; NULL: there was none, or another
 * one is known. */
const struct vm_end *safety_find_end(const struct question *q);
/* Says so; returns -1. */
int safety_refuse_seen(const struct question *q, struct sighting s,
    struct err *err);
/* 0 when every host can tell that it has no other one; or -1, and which
 * cannot. */
int safety_refuse_gaps(const struct question *q, struct err *err);

/* Whether that host may start it by itself whenever it is booted. */
bool safety_starts_at_boot(const struct question *q, const struct host *h);
/* Whether it was, and may do so any moment, or might when it was heard last; and why, as
 * the end of a sentence. */
bool safety_may_yet_start(const struct question *q, const struct host *h);
const char *safety_boot_reason(const struct host *h);

/* 0, or -1 when it may come back by itself on another host than q->on. */
int safety_refuse_return(const struct question *q, struct err *err);

/* The definition that the request would start; or NULL. */
const struct def *safety_definition(const struct model *m,
    const struct request *r);

/* 0, or -1 when another VM has one of its disks and writes to it. Who has
 * sworn that hosts are dead knows nothing of what live ones show. */
int safety_refuse_disks(const struct question *q, const struct request *r,
    struct err *err);

/* 0, or -1 when another host of its cluster is the same machine. */
int safety_refuse_names(const struct model *m, const struct host *h,
    struct err *err);

/* ", which is paused", or "". */
const char *safety_copy_state(const struct vm_copy *c);

/* 0, or -1 when the disk to be attached has a writer. */
int safety_refuse_attach(const struct model *m, const struct request *r,
    struct err *err);

/* As safety_find; a confirmed request passes a nameless dying domain, which
 * never runs again and can stay until its host reboots. */
struct sighting safety_find_for(const struct question *q, const struct request *r);

/* For a def-write with REQUEST_NEW_VM. */
int safety_check_addresses(const struct model *m, const struct request *r,
    struct err *err);

#endif
