#ifndef CORE_DISKID_H
#define CORE_DISKID_H

#include "core/model/model.h"
#include "core/xen/diskspec.h"

/* Which storage a disk is, however its target is spelled. */
struct diskid {
	const struct host *host;
	char name[DISK_PATH_MAX];   /* the canonical target */
	char real[DISK_PATH_MAX];   /* the same after symbolic links */
	char id[2 * DISK_PATH_MAX]; /* equal on every host; "": unknown */
	/* Of a file on a share, else NULL. The model owns them. */
	const struct setup_fact *nfs, *cluster_fs, *share_id;
};

enum disk_match {
	DISK_DIFFERENT,
	DISK_SAME_PATH, /* on two hosts that cannot identify it */
	DISK_SAME,
};

/* d must have a target. */
void diskid_of(struct diskid *out, const struct model *m, uint32_t host,
    const struct obs_disk *d);
/* For a caller that knows the path after symbolic links better. */
void diskid_resolve(struct diskid *id, const struct model *m, const char *real);
/* The one judge of "the same disk". A disk and one of its partitions count as
 * the same. */
enum disk_match diskid_match(const struct conf *conf, const struct diskid *a,
    const struct diskid *b);
/* Whether the client has mounted the server's own file. */
bool diskid_is_served_by(const struct conf *conf, const struct diskid *client,
    const struct diskid *server);

enum { DISKID_KEYS = 5 };

struct diskid_keys {
	char v[DISKID_KEYS][DISK_PATH_MAX];
	size_t n;
};

/* For an index: two disks that share no key are DISK_DIFFERENT. */
void diskid_keys(struct diskid_keys *out, const struct diskid *id);

/* Whether equal paths in these two clusters mean one disk. */
bool diskid_shares_paths(const struct conf *conf, uint32_t a, uint32_t b);

#endif
