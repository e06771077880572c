#ifndef CORE_HOSTFILTER_H
#define CORE_HOSTFILTER_H

#include "core/model/model.h"

/* The hosts that are worth asking about a VM. With over HOSTFILTER_BITS hosts,
 * some share a bit, so a host that passes may still have nothing to say. */

enum { HOSTFILTER_BITS = 1024 };

struct hostfilter {
	uint64_t bits[HOSTFILTER_BITS / 64];
};

static inline void
hostfilter_add(struct hostfilter *f, uint32_t host)
{
	if (host != MODEL_NONE)
		f->bits[host % HOSTFILTER_BITS / 64] |= UINT64_C(1)
		    << host % 64;
}

static inline bool
hostfilter_passes(const struct hostfilter *f, uint32_t host)
{
	return (f->bits[host % HOSTFILTER_BITS / 64] >> host % 64 & 1) != 0;
}

/* The first host from that one on that passes; or NULL. */
static inline const struct host *
hostfilter_next(const struct hostfilter *f, const struct model *m,
    uint32_t host)
{
	for (size_t n = model_nhosts(m); host < n; host++)
		if (hostfilter_passes(f, host))
			return model_host(m, host);
	return NULL;
}

#define FOR_EACH_HOST_IN(h, filter, m)                                         \
	for (const struct host *(h) = hostfilter_next(filter, m, 0);           \
	     (h) != NULL; (h) = hostfilter_next(filter, m, (h)->id + 1))

#endif
