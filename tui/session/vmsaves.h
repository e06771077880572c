#ifndef TUI_VMSAVES_H
#define TUI_VMSAVES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/jobs/jobs.h"
#include "core/jobs/ledger.h"
#include "core/model/model.h"

/* The files that VMs were saved to, as this console's jobs know them and the journal
 * those before it. */

struct vmsave {
	const char *path; /* the job's, or of vmpast */
	uint32_t host;    /* that has it */
	bool stale;       /* the VM has run since: its disks are not as then */
	const char *name; /* that the VM had, and that xl restore gives it */
};

enum { VMSAVES_MAX = 16 };

struct vmsaves {
	struct vmsave v[VMSAVES_MAX]; /* the newest first */
	size_t n;
	/* While they are looked for: whether a later job's step shows that there was a
	 * domain, and when the last such step began. */
	bool ran;
	int64_t ran_ms;
};

/* What the journal says of saving, and of when there was a domain. Initialised by
 * zeroes. */
struct vmpast {
	struct vmpast_step {
		struct request req; /* arg: the file; NULL: it was not saved */
		char *job;          /* its key */
		int64_t began_ms;
	} *v;                       /* the newest first */
	size_t n, cap;
};

/* Adds jobs, the newest first, as the journal gives them. */
void vmpast_add(struct vmpast *p, const struct ledger_job *v, size_t n,
    const struct conf *conf);
void vmpast_free(struct vmpast *p);

/* jobs: or NULL. */
void vmsaves_find(struct vmsaves *s, const struct jobs *jobs,
    const struct vmpast *past, const struct model *m, uint32_t vm);

/* The state that it could go on from; NULL: none is known. */
const struct vmsave *vmsaves_fresh(const struct vmsaves *s);

#endif
