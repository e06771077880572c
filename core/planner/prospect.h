#ifndef CORE_PROSPECT_H
#define CORE_PROSPECT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/model/model.h"
#include "core/planner/outlook.h"
#include "core/planner/suppose.h"
#include "core/planner/survive.h"

/* What would happen if a host died now, for all hosts of a model. Plain data: it is
 * worked out in a process of its own and comes through a pipe. */

struct prospect {
	bool known;
	struct outlook out; /* first: a VM's id in the model, or MODEL_NONE */
	bool passing;       /* only routine work keeps VMs from a refuge */
};

struct prospect_cluster {
	bool known;
	unsigned failures;  /* that the configuration wants to be survivable */
	struct survival can; /* hosts: as in the configuration */
	uint32_t worst;     /* the host whose death hurts most, or MODEL_NONE */
	bool passing;       /* likewise */
};

struct prospect_vm {
	uint32_t id;
	struct vm_refuge refuge;
};

struct prospects {
	struct prospect *hosts;
	struct prospect_cluster *clusters;
	struct prospect_vm *vms; /* none while anything is supposed */
	size_t nhosts, nclusters, nvms, vms_cap;
};

/* Nothing is known yet. */
void prospects_init(struct prospects *p, const struct conf *conf);
void prospects_free(struct prospects *p);

/* Works all out, as things are or as they are supposed to be; quick: as
 * core/planner/outlook.h has it. */
void prospects_look(struct prospects *p, const struct model *m,
    const struct supposed *s, bool quick);

/* Gives the model the VMs' refuges. The second works them out first. */
void prospects_note(const struct prospects *p, struct model *m);
void prospects_note_now(struct model *m);

/* "ok", "2 wait", "2 down"; with a question mark if a plan might do better. */
enum { PROSPECT_WORD = 24 };
void prospect_word(char out[PROSPECT_WORD], const struct prospect *p);

/* One sentence: "6 VMs restart elsewhere, 1 stays down, starting with db3."; empty
 * when nothing is known. */
void prospect_text(char *out, size_t size, const struct prospect *p,
    const struct model *m);

/* Whether fewer hosts may fail than the configuration wants, or may be so, and no
 * routine work explains it. */
bool prospect_cluster_warns(const struct prospect_cluster *p);

/* Whether as many hosts may die as the configuration wants, in a word: "N+1", "no
 * N+1", "N+1?"; empty when nothing is known or wanted. */
void prospect_cluster_word(char *out, size_t size,
    const struct prospect_cluster *p);

/* "Any host may die: all of its VMs have room elsewhere.", "If falke dies now, not all
 * VMs have room elsewhere." */
void prospect_cluster_text(char *out, size_t size,
    const struct prospect_cluster *p, const struct model *m);

#endif
