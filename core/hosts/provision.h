#ifndef CORE_PROVISION_H
#define CORE_PROVISION_H

#include "core/hosts/server.h"

/* What a server lacks of its goal. The preview asks here, and so does each
 * step, before and after its change. */

/* In the order of the steps. A disk may have another name after the reboot. */
enum provision_part {
	PROVISION_SOURCES,
	PROVISION_FALLBACK,
	PROVISION_PACKAGES,
	PROVISION_MEMORY,
	PROVISION_MICROCODE,
	PROVISION_BALLOON,
	PROVISION_XENDOMAINS,
	PROVISION_GUEST_LOGS,
	PROVISION_ISOS,
	PROVISION_POOL,
	PROVISION_THIN_CHECK,
	PROVISION_BRIDGE,
	PROVISION_DEFAULT_BRIDGE,
	PROVISION_FORWARDING,
	PROVISION_REBOOT,
	PROVISION_KEEP_XEN,
};

enum {
	PROVISION_PARTS = PROVISION_KEEP_XEN + 1,
	PROVISION_NIC_MAX = 15,
	/* For a login through a new bridge. */
	PROVISION_TRIAL_S = 180,
	PROVISION_TEXT = 300,
};

/* The journal stores these. */
extern const char *const provision_names[PROVISION_PARTS];

bool provision_lacks(const struct server *s, enum provision_part part);
/* Whether the part is only for a host that is out of service. */
bool provision_disturbs(enum provision_part part);
/* Passes on each reason for which the server cannot get a lacking part.
 * by_part: that reason holds for no other part. */
typedef void provision_refused(void *arg, const struct err *why, bool by_part);
void provision_obstacles(const struct server *s, enum provision_part part,
    provision_refused *refused, void *arg);
/* -1 and the first of them, if there is one. */
int provision_check(const struct server *s, enum provision_part part,
    struct err *err);

/* Whether its next boot into Xen leaves plain Debian as GRUB's default. */
bool provision_tries_xen(const struct server *s);
/* Whether Xen has a dom0_mem, now or in GRUB's menu or settings. */
bool provision_limits_dom0(const struct server *s);
/* These return out. The missing packages, with blanks between them: */
const char *
provision_packages(char out[PROVISION_TEXT], const struct server *s);
/* Xen's option for the goal's memory: */
const char *
provision_memory_option(char out[PROVISION_TEXT], const struct server *s);

#endif
