#ifndef CORE_HEALTHITEM_H
#define CORE_HEALTHITEM_H

#include "core/model/thinhealth.h"
#include "core/protect/remedy.h"

/* What a health item is about. Its words are the protocol of the hosts' agents,
 * and alarm scripts match them; only healthitem_parse() reads them. */

enum health_kind {
	HEALTH_UNKNOWN, /* as from a newer agent */
	HEALTH_PLAIN,   /* only its remedy tells it from the others */
	HEALTH_DRBD,
	HEALTH_THIN,
	HEALTH_ZFS,
	HEALTH_POOL_SPACE, /* by the inventory, or its forecast */
	HEALTH_REPLICA_POOL,
	HEALTH_DEVICE, /* a disk that has gone */
	HEALTH_SMART,
	HEALTH_SYSTEM_DISK,
	HEALTH_UPLINK,
	HEALTH_COROSYNC_LINK,
	HEALTH_QUORUM,
	HEALTH_NODE,
	HEALTH_PACEMAKER, /* any other row of it */
};

struct health_item {
	enum health_kind kind;
	const char *name; /* "r0" of "drbd r0"; it lies within the item */
	enum remedy_id remedy;
	bool needs_peer;        /* an absent host can cause its warning */
	bool has_failed;        /* of a thin pool or a ZFS pool */
	struct thinhealth thin; /* of HEALTH_THIN */
	uint32_t host;          /* one that it names; or MODEL_NONE */
};

/* Reads an item of that host, and the text of its row, which may be "". */
struct health_item healthitem_parse(const struct model *m, uint32_t host,
    const char *item, const char *text);
/* For a fault of that item. It borrows the item's name. */
struct remedy healthitem_remedy(const struct model *m, const struct host *h,
    const struct health_item *item);

#endif
