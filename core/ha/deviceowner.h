#ifndef CORE_DEVICEOWNER_H
#define CORE_DEVICEOWNER_H

#include "core/base/buf.h"
#include "core/model/model.h"

/* Whether a host's fence devices are its own. A later value outweighs an
 * earlier one. backends/fence/bmc_identity.c stores these numbers. */
enum deviceowner {
	DEVICE_UNASKED,
	DEVICE_WAS_OFF, /* half of a test; it is reported as unverified */
	DEVICE_UNVERIFIED,
	DEVICE_VERIFIED,
	DEVICE_FOREIGN, /* one is the BMC of another host */
	DEVICE_SUSPECT, /* a peer lost its own power while it cut with them */
};

/* Whether they obey an order. An account that may only read identifies a BMC
 * too. A later value outweighs an earlier one; these numbers are stored too. */
enum deviceswitching {
	SWITCHING_UNTRIED,
	SWITCHING_WORKS,
	SWITCHING_FAILS, /* in the last `fence verify` */
};

/* Changes with the agents or options of the host's devices. */
uint64_t deviceowner_hash(const struct conf_host *h);

/* Appends the health rows with which a peer of that host reports both. */
void deviceowner_put_row(struct buf *rows, const char *host,
    enum deviceowner owner, enum deviceswitching switching);
/* By the rows of its reachable peers. */
enum deviceowner deviceowner_of(const struct model *m, const struct host *h);
enum deviceswitching
deviceowner_switching_of(const struct model *m, const struct host *h);
/* Whether they are the host's own, but have not been seen to switch it. */
bool
deviceowner_is_only_identified(const struct model *m, const struct host *h);
/* False if they are unverified, and the cluster lets no such device cut by
 * itself. */
bool deviceowner_may_cut(const struct model *m, const struct host *h);

#endif
