#ifndef BACKENDS_HAPROBE_H
#define BACKENDS_HAPROBE_H

#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/ha/fencewait.h"

/* What this host can find out about a peer without guard. Each call blocks for
 * a limited time. */

/* 1 if Corosync reaches it, 0 if not, and -1 if that is unknown. */
int haprobe_member(const struct conf *conf, uint32_t host, struct err *err);
/* The token timeout that Corosync runs with; 0 if that is unknown. */
int64_t haprobe_token_ms(void);

bool haprobe_ping(const char *address);
/* True only if all of this host's cables towards it are known to be down. */
bool haprobe_is_unplugged(const char *address);
bool haprobe_answers(const struct conf *conf, uint32_t host);

/* Runs that action of fence.sh, and returns the state that it prints. Sets err
 * in any case, to the devices' report. */
enum fence_power haprobe_power(const struct conf *conf, uint32_t host,
    const char *action, struct err *err);

struct haprobe_notes {
	bool held;       /* or read_only is set */
	bool distrusted; /* its device may be that of another host */
	bool down;       /* it was proven off, and not seen since */
};

struct haprobe_notes
haprobe_notes(const struct conf *conf, const char *journal, uint32_t host);

#endif
