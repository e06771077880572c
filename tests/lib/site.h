#ifndef TESTS_LIB_SITE_H
#define TESTS_LIB_SITE_H

#include "core/config/conf.h"
#include "core/model/model.h"

/* Builds a model from a description of hosts, pools, volumes, VMs, records and
 * DRBD sides. All of it passes through the readers of the real configuration,
 * reports and inventory. It is SITE_NOW_MS, and the hosts were observed for a
 * minute.
 *
 * A line is one of these. It replaces an earlier one with the same words before
 * the colon, which is not typed. In a TEXT or VALUE, | is a tab, ~ a blank, and
 * \n a newline. HOST may be a list, such as h0,h1.
 *
 *	cluster NAME: HOST... [; SETTINGS]      cluster c0 h0 h1 is the default
 *	conf TEXT                               of xendeck.conf
 *	notice KIND NAME: TEXT                  NAME is - for the cluster
 *	saved VM ID: DISK... [; SETTINGS]       a backup, and its manifest
 *	list TEXT                               a line of the inventory
 *	without WORDS                           drops the lines that begin so
 *
 *	HOST is: down|off|silent|unlisted|kept  off is down with proof; silent
 *	                                        has reported no definitions
 *	HOST free: SIZE                         of its memory
 *	HOST reboots: NAME                      xl is about to make it again
 *	HOST conf TEXT
 *	HOST pool KIND LOCATION: SIZE FREE [id= trait= real= metadata= sector=]
 *	HOST volume PATH: SIZE [used= id= thin= origin= backing= reserves=
 *	                        block= traits=]
 *	HOST mirror NAME: SIZE [used= below= pair= minor=]  the LV of a side
 *	HOST side NAME: ROLE DISK LINK [WORD...]        its state, as in wire.md
 *	HOST vm NAME: DISK... [; SETTINGS]              /etc/xen/NAME.cfg
 *	HOST file PATH: TEXT                            any other definition
 *	HOST runs NAME: [DISK...]                       by default, as defined
 *	HOST record VM: ROLE [KEY=VALUE...] [; DISK...] as in replication.md
 *	HOST fact TEXT                                  a line of its set-up
 *	HOST list TEXT                                  a line of the inventory
 *
 * A DISK is xl's specification. That of a backup has 8 GiB, and may begin with
 * "omitted:", "lacking:", or "old:" if it has no checksum. An LV is in the thin
 * pool of its group, unless it has thin=. */

#define SITE_NOW_MS INT64_C(1769860800000) /* 20260131T120000Z */

struct site {
	struct conf conf;
	struct model *model;
};

/* Fails the test if it does not understand a line. */
void site_build(struct site *s, const char *description);
void site_free(struct site *s);

/* These fail the test if there is none. The VM may be a lost one. */
const struct vm *site_vm(const struct site *s, const char *name);
uint32_t site_host(const struct site *s, const char *name);

#endif
