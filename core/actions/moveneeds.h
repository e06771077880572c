/* What a VM needs from the host that it moves to, beside its disks and memory.
 * Every kind of move checks this before the shutdown. */
#ifndef CORE_MOVENEEDS_H
#define CORE_MOVENEEDS_H

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/commands/probe.h"
#include "core/model/model.h"
#include "core/xen/diskspec.h"

/* The path of a hotplug script, as xl finds it. False for none. */
bool moveneeds_script(char out[DISK_PATH_MAX], const char *script);
/* The same for the NIC's on that host. False if Xen or xendeck supplies it. */
bool moveneeds_vif_script(char out[DISK_PATH_MAX], const struct model *m,
    uint32_t host, const struct obs_nic *nic);

/* A setting that names something of the host, with the question about that. */
struct moveneeds_setting {
	const char *key, *noun;
	enum probe_ask ask;
	char value[OBS_TEXT_MAX + 1];
};

enum { MOVENEEDS_SETTINGS = 2 };

/* Those of a definition: its VNC address and its CPU pool. Returns how many. */
size_t moveneeds_settings(struct moveneeds_setting v[MOVENEEDS_SETTINGS],
    const struct def *d);

/* -1 if the target's xl.conf would give a NIC another kind of network, or if
 * its bridge there is of another kind. */
int moveneeds_check_defaults(const struct model *m, const struct def *d,
    uint32_t from, uint32_t to, struct err *err);
/* Adds the questions for the target about the definition's NICs and those
 * settings, as lines of a REQ_PROBE. */
int moveneeds_ask_network(struct buf *lines, const struct model *m,
    const struct def *d, uint32_t to, struct err *err);

#endif
