#ifndef BACKENDS_FENCE_PEER_PROBE_H
#define BACKENDS_FENCE_PEER_PROBE_H

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/ha/fencewait.h"

/* What this host can find out about a peer without guard. Each call blocks for
 * a limited time. */

/* 1 if Corosync reaches it, 0 if not, and -1 if that is unknown. */
int peer_probe_member(const struct conf *conf, uint32_t host, struct err *err);
/* Both are false if that is unknown. */
bool peer_probe_has_quorum(void);
bool peer_probe_lacks_quorum(void);
/* The token timeout that Corosync runs with; 0 if that is unknown. */
int64_t peer_probe_token_ms(void);
/* The time since its membership last changed. If that is unknown, it is the
 * time since 1970, which hosts with NTP share too. */
int64_t peer_probe_membership_age_ms(void);
/* That moment by the wall clock, or 0. */
int64_t peer_probe_membership_changed_ms(void);

bool peer_probe_ping(const char *address);
bool peer_probe_answers(const struct conf *conf, uint32_t host);
/* Whether a third machine answers on a network that leads to it. */
bool peer_probe_network_works(const struct conf *conf, uint32_t host);
/* The same without the machines that are logged in here. */
bool peer_probe_has_lasting_neighbour(const struct conf *conf, uint32_t host);

#define PEER_PROBE_ANY_TIME INT64_MAX

/* Sets err in any case, to the devices' report. */
enum fence_power
peer_probe_power(const struct conf *conf, uint32_t host, struct err *err);
/* The same after an order to cut it, which no device gets after that time. */
enum fence_power peer_probe_cut(const struct conf *conf, uint32_t host,
    int64_t within_ms, struct err *err);
/* -1 unless they report it on, and so does each smart plug. Appends a line if
 * they have a caveat. */
int peer_probe_test(const struct conf *conf, uint32_t host, struct buf *remarks,
    struct err *err);
int
peer_probe_switch_on(const struct conf *conf, uint32_t host, struct err *err);
/* Before such a cut: whether this host's own device reports off. */
bool peer_probe_seems_off_itself(const struct conf *conf, uint32_t peer);

struct peer_probe_notes {
	bool held;       /* or read_only is set */
	bool distrusted; /* its device may be that of another host */
	bool down;       /* it was proven off, and not seen since */
	bool powered;    /* its devices were just switched on */
};

struct peer_probe_notes
peer_probe_notes(const struct conf *conf, const char *journal, uint32_t host);

#endif
