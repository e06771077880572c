#ifndef TUI_HOP_H
#define TUI_HOP_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* The way of a command to guard's host: see
 * backends/state_sync/forward_command.h. */

struct hop {
	const struct conf *conf;
	bool is_brisk;  /* a lost host must show within seconds */
	bool is_urgent; /* it cannot wait for a host */
	uint32_t host;  /* set by hop_find; it may be this machine */
	bool has_guard; /* that host */
};

int hop_find(struct hop *h, struct err *err);
int hop_run(const struct hop *h, const char *const *words, bool reads,
    struct err *err);

struct words;
/* Adds the command that gives the operator a shell on any host. */
void hop_shell(struct words *out, const struct conf_host *host);

#endif
