#ifndef TUI_CMD_HOST_ADD_TO_HA_H
#define TUI_CMD_HOST_ADD_TO_HA_H

#include "core/hosts/haplan.h"
#include "tui/cmd/ha/enable_fence_prompt.h"
#include "tui/cmd/host/add_config.h"

/* What `host add` needs besides while HA is on. Starts zeroed. */
struct newnodes {
	bool any; /* host joins Corosync */
	struct haplan ha;
	struct askfences fences;
};

/* Surveys the stack. */
int newnodes_gather(struct newnodes *n, struct newhosts *h, struct err *err);
/* Whether that host of the configuration needs xendeck. */
bool newnodes_install_on(const struct newnodes *n, uint32_t host);
/* Asks for the new hosts' fence devices, which enter h's draft. The seed names
 * their password files. */
int newnodes_find_devices(struct newnodes *n, struct newhosts *h, uint64_t seed,
    struct err *err);

#endif
