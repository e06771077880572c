#ifndef TESTS_SWEEP_FAKE_MIRROR_H
#define TESTS_SWEEP_FAKE_MIRROR_H

#include "tests/sweep/guest.h"

/* DRBD on alpha and beta, with a resource for each disk of db. The LV below one
 * is /dev/HOST/xdrbd.NAME. A resync takes no time. */

enum mirror_stage { MIRROR_NONE, MIRROR_DRAFT, MIRROR_MADE };

struct fake_side {
	enum mirror_stage stage;
	bool up, primary, trusted;
	bool broken;             /* its disk cannot be attached */
	bool connects, discards; /* it is not StandAlone; --discard-my-data */
	const char *disk;        /* its state */
	const char *replication; /* or NULL: Established */
	unsigned uuid, earlier_uuid;
	int64_t read_kb, left_kb, differing_kb; /* of a comparison */
};

struct fake_mirror {
	struct fake_side sides[2][GUEST_DISKS];
	bool linked[GUEST_DISKS];
	unsigned uuids;
	bool cut;        /* the link */
	bool stalls;     /* a comparison or resync makes no progress */
	bool ends_early; /* a comparison */
	bool rots;       /* a resync does not last */
	bool rejects;    /* a disk that is attached drops out again */
};

extern struct fake_mirror *fake_mirror;
extern const struct sweep_fake fake_mirror_ops[];

void fake_mirror_reset(void);
struct fake_side *fake_side(const char *host, size_t disk);
struct fake_file *fake_side_lv(const char *host, size_t disk); /* or NULL */
/* Both sides then wait for each other. */
void fake_mirror_unlink(size_t disk);
/* As when it writes without its peer. */
void fake_side_new_uuid(struct fake_side *s);

#endif
