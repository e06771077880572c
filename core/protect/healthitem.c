/* The table of all health items, and what to do about a fault of each. */
#include "core/protect/healthitem.h"

#include <ctype.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/model/pacemaker.h"
#include "core/protect/mirrorfault.h"
#include "core/protect/verdict.h"

/* The first row with which an item begins counts. A name follows a blank. */
static const struct row {
	const char *lead;
	enum health_kind kind;
	enum remedy_id remedy;
} rows[] = {
	{ "drbd ", HEALTH_DRBD, REMEDY_REPAIR_DRBD },
	{ "thin ", HEALTH_THIN, REMEDY_EXTEND_THIN },
	{ "zfs ", HEALTH_ZFS, REMEDY_REPAIR_ZFS },
	{ "pool of replicas", HEALTH_REPLICA_POOL, REMEDY_REPAIR_POOL },
	{ "pool ", HEALTH_POOL_SPACE, REMEDY_FREE_POOL },
	{ "space ", HEALTH_POOL_SPACE, REMEDY_FREE_POOL },
	{ "snapshot ", HEALTH_PLAIN, REMEDY_EXTEND_SNAPSHOT },
	{ "device ", HEALTH_DEVICE, REMEDY_SWAP_DISK },
	{ "smart ", HEALTH_SMART, REMEDY_SWAP_DISK },
	{ "raid ", HEALTH_PLAIN, REMEDY_REPAIR_RAID },
	{ "multipath ", HEALTH_PLAIN, REMEDY_REPAIR_SAN },
	{ "iscsi ", HEALTH_PLAIN, REMEDY_REPAIR_SAN },
	{ "share ", HEALTH_PLAIN, REMEDY_REPAIR_SHARE },
	{ "disk reserve", HEALTH_PLAIN, REMEDY_REPAIR_HA },
	{ "disk ", HEALTH_SYSTEM_DISK, REMEDY_FREE_DISK },

	{ "uplink ", HEALTH_UPLINK, REMEDY_REPAIR_UPLINK },
	{ "bond ", HEALTH_PLAIN, REMEDY_REPAIR_UPLINK },
	{ "corosync link ", HEALTH_COROSYNC_LINK, REMEDY_REPAIR_UPLINK },

	{ "Pacemaker cluster", HEALTH_QUORUM, REMEDY_REPAIR_HA },
	{ "Pacemaker node ", HEALTH_NODE, REMEDY_REPAIR_HA },
	{ "Pacemaker", HEALTH_PACEMAKER, REMEDY_REPAIR_HA },
	{ "HA at boot", HEALTH_PLAIN, REMEDY_REPAIR_HA },
	{ "gateway", HEALTH_PLAIN, REMEDY_REPAIR_HA },
	{ "address of ", HEALTH_PLAIN, REMEDY_REPAIR_HA },
	{ "fence_delay", HEALTH_PLAIN, REMEDY_REPAIR_HA },
	{ "/etc/hosts", HEALTH_PLAIN, REMEDY_REPAIR_HA },
	{ "login to ", HEALTH_PLAIN, REMEDY_RENEW_LOGINS },
	{ "key of ", HEALTH_PLAIN, REMEDY_RENEW_LOGINS },
	{ "fence ", HEALTH_PLAIN, REMEDY_CHECK_DEVICE },
	{ "clock of ", HEALTH_PLAIN, REMEDY_SET_TIME },
	{ "time zone of ", HEALTH_PLAIN, REMEDY_SET_TIME },
	{ "file of ", HEALTH_PLAIN, REMEDY_SHARE_FILE },
	{ "alarm mail", HEALTH_PLAIN, REMEDY_ADD_OUTSIDE_RECEIVER },
	{ "curl", HEALTH_PLAIN, REMEDY_REPAIR_HA },

	{ "boot", HEALTH_PLAIN, REMEDY_BOOT_XEN },
	{ "libvirt", HEALTH_PLAIN, REMEDY_LOG_IN_AS_ROOT },
	/* Queries that fail or hang. */
	{ "drbd", HEALTH_PLAIN, REMEDY_REPAIR_QUERY },
	{ "dmsetup", HEALTH_PLAIN, REMEDY_REPAIR_QUERY },
	{ "smart", HEALTH_PLAIN, REMEDY_REPAIR_QUERY },
	{ "shares", HEALTH_PLAIN, REMEDY_REPAIR_QUERY },
	{ "corosync-cfgtool", HEALTH_PLAIN, REMEDY_REPAIR_QUERY },
	{ "crm_mon", HEALTH_PLAIN, REMEDY_REPAIR_QUERY },
	{ "poll", HEALTH_PLAIN, REMEDY_REPAIR_QUERY },

	{ "", HEALTH_UNKNOWN, REMEDY_REPAIR_PART },
};

/* Whether the text has that name as a word: "fence-xen1" has xen1, and "xen10"
 * has not. */
static bool
has_word(const char *text, const char *name)
{
	for (const char *at = text; (at = strstr(at, name)) != NULL; at++)
		if ((at == text || !isalnum((unsigned char)at[-1])) &&
		    !isalnum((unsigned char)at[strlen(name)]))
			return true;
	return false;
}

/* Of xen and xen-b, the longer name wins. */
static uint32_t
named_host(const struct model *m, uint32_t cluster, const char *text)
{
	const struct host *found = NULL;

	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && has_word(text, h->name) &&
		    (found == NULL || strlen(h->name) > strlen(found->name)))
			found = h;
	return found != NULL ? found->id : MODEL_NONE;
}

struct health_item
healthitem_parse(const struct model *m, uint32_t host, const char *item,
    const char *text)
{
	const struct row *r = rows;
	struct health_item it;
	size_t n;

	while (r->lead[0] != '\0' &&
	    (r->lead[0] != item[0] || !str_begins(item, r->lead)))
		r++;
	n = strlen(r->lead);
	it = (struct health_item){ r->kind,
		n > 0 && r->lead[n - 1] == ' ' ? item + n : item, r->remedy,
		r->kind == HEALTH_DRBD || r->kind >= HEALTH_COROSYNC_LINK,
		.host = MODEL_NONE };
	if (it.kind == HEALTH_THIN) {
		it.thin = thinhealth_parse(text);
		it.has_failed = it.thin.has_failed;
	} else if (it.kind == HEALTH_ZFS) {
		it.has_failed =
		    globs_match("*SUSPENDED* *FAULTED* *UNAVAIL*", text);
	} else if (it.remedy == REMEDY_REPAIR_RAID) {
		if (strstr(text, "rebuilding") != NULL)
			it.remedy =
			    REMEDY_SHOW_HEALTH; /* no disk may leave now */
	} else if (it.kind >= HEALTH_NODE || it.remedy == REMEDY_CHECK_DEVICE ||
	    it.remedy == REMEDY_RENEW_LOGINS) {
		it.host = named_host(m, model_host(m, host)->cluster, it.name);
	}
	return it;
}

/* Its VMs should leave while the disk can still be read. */
static enum remedy_id
for_failing_disk(const struct model *m, const struct host *h)
{
	enum remedy_id id = REMEDY_SWAP_DISK;
	bool has_peer = false;

	FOR_EACH_HOST (other, m)
		has_peer |= other != h && other->cluster == h->cluster &&
		    other->health == HOST_LIVE && !host_kept_empty(other);
	if (!has_peer)
		return h->ncopies > 0 ? REMEDY_SAVE_AND_SWAP : id;
	FOR_EACH_VM (vm, m) {
		if (vm_copy_on(vm, h->id) == NULL)
			continue;
		if (verdict_is_only_refuge(m, vm, h->id))
			return REMEDY_EMPTY_WITH_DISKS;
		id = host_kept_empty(h) ? REMEDY_EMPTY_WITH_DISKS :
					  REMEDY_EMPTY_HOST;
	}
	return id;
}

static enum remedy_id
for_thin_pool(const struct thinhealth *t)
{
	if (t->has_failed || t->needs_repair)
		return REMEDY_REPAIR_THIN;
	return t->metadata_percent > t->data_percent ? REMEDY_EXTEND_METADATA :
						       REMEDY_EXTEND_THIN;
}

struct remedy
healthitem_remedy(const struct model *m, const struct host *h,
    const struct health_item *item)
{
	struct remedy r = mirrorfault_remedy(m, h->id, item);

	if (remedy_is_step(r.id))
		return r;
	r = (struct remedy){ item->remedy, .host = h, .item = item->name };
	if (r.id == REMEDY_REPAIR_HA)
		return remedy_for_pacemaker(m, h);
	if (item->host != MODEL_NONE)
		r.host = model_host(m, item->host);
	if (item->kind == HEALTH_SMART)
		r.id = for_failing_disk(m, h);
	else if (item->kind == HEALTH_THIN)
		r.id = for_thin_pool(&item->thin);
	else if (item->kind == HEALTH_SYSTEM_DISK)
		r = remedy_for_system_disk(m, h);
	return r;
}
