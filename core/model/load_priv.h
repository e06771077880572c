#ifndef CORE_MODEL_LOAD_PRIV_H
#define CORE_MODEL_LOAD_PRIV_H

/* What the files of the load window and of its judge share. */

#include "core/model/slow.h"

enum { LOAD_SAMPLES = 8 };

struct load_sample {
	struct arena mem;
	const struct obs_load *load;
};

/* A host's last samples, and what follows from them. */
struct load_window {
	struct load_sample samples[LOAD_SAMPLES]; /* the newest first */
	size_t nsamples;                          /* at least 1 */
	int64_t t_ns;   /* of the newest, by the host's clock */
	struct mono at; /* when it came */

	struct arena mem; /* of `sum`, whose strings are the samples' */
	struct load_host sum;
	struct slow *verdicts; /* one for each of sum.vms */
};

/* Makes w->sum from the samples. The newest must be of the host's last
 * observation, whose seats name the VMs. */
void load_sum(struct load_window *w, const struct model *m, uint32_t host);

/* Returns part of whole in per mille; -1 if either is unknown or whole is 0. */
int32_t load_share_pm(int64_t part, int64_t whole);
/* Adds the rates of `more` to *io, which may be unknown. */
void load_io_add(struct load_io *io, const struct load_io *more);
/* NULL if the host has no such domain. */
const struct load_vm *load_find_vm(const struct load_host *h, uint32_t domid);

/* Judges one VM of h. `before` is its last verdict, or NULL. */
struct slow slow_judge(const struct model *m, const struct load_host *h,
    const struct load_vm *v, const struct slow *before);

#define LOAD_IO_UNKNOWN                                                        \
	((struct load_io){ OBS_UNKNOWN, OBS_UNKNOWN, OBS_UNKNOWN, OBS_UNKNOWN })

#endif
