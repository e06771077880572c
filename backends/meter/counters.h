#ifndef BACKENDS_METER_COUNTERS_H
#define BACKENDS_METER_COUNTERS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/arena.h"

/* One reading of dom0's counters, and how they have grown since the last. */

enum device_counter {
	DEVICE_REQS, /* reads and writes */
	DEVICE_MS,
	DEVICE_SECTORS,
	DEVICE_READS,
	DEVICE_READ_SECTORS,
	DEVICE_OTHER_MS, /* of discards and flushes */
	DEVICE_COUNTERS,
};

/* A block device, or an NFS export. */
struct counted_device {
	const char *name;     /* "dm-3", "nas:/export" */
	int64_t major, minor; /* -1 for an export */
	int64_t total[DEVICE_COUNTERS], grown[DEVICE_COUNTERS];
	bool has_requests, is_suspended;
	int64_t stalled_ms; /* as in struct obs_load_disk */
};

/* As dom0 sees them: it sends what a guest receives. */
enum nic_counter {
	NIC_RX_BYTES,
	NIC_TX_BYTES,
	NIC_PACKETS,
	NIC_DROPS,
	NIC_COUNTERS,
};

struct counted_nic {
	const char *name;
	int64_t total[NIC_COUNTERS], grown[NIC_COUNTERS];
};

struct counted_mount {
	const char *source, *point, *type;
};

/* Zeroed, it is empty. */
struct counters {
	struct arena mem;
	struct counted_device *devices; /* by name */
	size_t ndevices;
	struct counted_nic *nics; /* by name */
	size_t nnics;
	struct counted_mount *mounts; /* the oldest first */
	size_t nmounts;
	int64_t steal_ms; /* -1: unknown */
};

/* Replaces the content of *c. */
void counters_parse(struct counters *c, const char *text, size_t n);

/* Sets `grown` and `stalled_ms`. Returns whether a device or a NIC has come,
 * gone or been replaced. */
bool counters_compare(struct counters *c, const struct counters *before,
    int64_t span_ms);

#endif
