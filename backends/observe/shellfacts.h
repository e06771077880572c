#ifndef BACKENDS_SHELLFACTS_H
#define BACKENDS_SHELLFACTS_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/arena.h"
#include "core/base/mono.h"
#include "core/xen/obs.h"

/* What is asked once per domain, not at every tick: devices, addresses, start
 * time. Entries are known by domid and UUID together. */

struct facts;

struct facts *facts_new(void);
void facts_free(struct facts *f);

/* Takes over which domains there are: drops what is gone, opens an entry for
 * what is new. Returns whether the set changed. */
bool facts_sync(struct facts *f, const struct obs_dom *doms, size_t n,
    struct mono now);

/* FACTS_DISKS asks xenstore where `xl list -l` has failed. It comes first. */
enum facts_kind {
	FACTS_NOTHING, FACTS_CONFIG, FACTS_STORE, FACTS_ATTRS, FACTS_DISKS,
};

/* What should be asked next. FACTS_CONFIG is about one domain only. */
enum { FACTS_AT_ONCE = 16 };
struct facts_want {
	enum facts_kind kind;
	uint32_t doms[FACTS_AT_ONCE];
	size_t n;
	struct uuid uuids[FACTS_AT_ONCE];
	bool hvm[FACTS_AT_ONCE];
	/* They may be stub or xenstore domains. Those lack some of a guest's paths,
	 * so they are asked about separately. */
	bool may_serve;
};
struct facts_want facts_next(struct facts *f, struct mono now);
/* While it rests, it wants no addresses, VNC ports or start times. */
void facts_rest(struct facts *f, bool rests);
/* When facts_next will want something. */
void facts_deadline(const struct facts *f, struct mono *deadline);

/* That it was asked, whatever came of it: when to ask again. */
void facts_asked(struct facts *f, const struct facts_want *w,
    struct mono now);

/* Answers: of `xl list -l` as xljson_parse gives it, and of the xenstore
 * tools. attrs: the addresses of these domains are replaced. */
void facts_config(struct facts *f, const struct obs_dom *doms, size_t n);
void facts_store(struct facts *f, const struct facts_want *w, const char *p,
    size_t n);
void facts_disks(struct facts *f, const struct facts_want *w, const char *p,
    size_t n);

/* `xl list -l` has had its chance with all domains, and is not to be asked
 * about one before `until`. */
void facts_miss_config(struct facts *f, struct mono now, struct mono until);

/* How many device counters this domain has; another number than last time means
 * that devices were plugged in or out, and its configuration is read again. */
void facts_devices(struct facts *f, const struct obs_dom *d, unsigned count,
    struct mono now);

/* Puts into *d what is known of it. Strings and arrays are borrowed from f or
 * live in a. The type is unknown until the disks are known, which the
 * one-writer rule relies on. Returns whether its configuration is known. */
bool facts_fill(const struct facts *f, struct obs_dom *d, struct arena *a);

/* Since when this domain has been seen: MONO_ZERO if it was there at the first
 * sync, MONO_NEVER if it is not. */
struct mono facts_since(const struct facts *f, const struct obs_dom *d);

#endif
