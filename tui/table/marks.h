#ifndef TUI_MARKS_H
#define TUI_MARKS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/model/model.h"

/* The VMs that the operator marked, by id: a mark stays with its VM wherever
 * that goes and whatever is shown, and never passes to another. Of a VM that runs
 * twice it means the domain on the host in whose row it was set. */
struct mark {
	uint32_t vm;    /* MODEL_NONE: free */
	uint32_t host;  /* or MODEL_NONE: it was not set in a host's row */
};

struct marks {
	struct mark *slot;
	size_t nslots;  /* a power of two, or 0 */
	size_t n;
};

void marks_free(struct marks *k); /* leaves none */
bool marks_has(const struct marks *k, uint32_t vm);
void marks_set(struct marks *k, uint32_t vm, bool marked);
/* In the row of that host; one that was set in another's goes there. */
void marks_set_on(struct marks *k, uint32_t vm, uint32_t host);

/* Which of the VM's domains is meant: its host, or MODEL_NONE when it has but one or
 * none was said. */
uint32_t marks_host(const struct marks *k, const struct vm *vm);
/* Whether the VM's row on that host is marked. */
bool marks_has_on(const struct marks *k, const struct vm *vm, uint32_t host);

/* Takes the marks of VMs that the model has no more; returns how many. */
size_t marks_prune(struct marks *k, const struct model *m);

#endif
