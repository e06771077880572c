#ifndef TUI_NEWNODES_H
#define TUI_NEWNODES_H

#include "core/hosts/haplan.h"
#include "tui/cli/askfences.h"
#include "tui/cli/newhosts.h"

/* What `host add` needs besides while HA is on. Starts zeroed. */
struct newnodes {
	bool any; /* host joins Corosync */
	struct haplan ha;
	struct askfences fences;
};

/* Surveys the stack, and asks for the new hosts' fence devices, which enter h's
 * draft. The seed names their password files. */
int newnodes_gather(struct newnodes *n, struct newhosts *h, uint64_t seed,
    struct err *err);

#endif
