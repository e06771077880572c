#ifndef CORE_DIFFERENCE_H
#define CORE_DIFFERENCE_H

#include "core/base/ranges.h"
#include "core/model/notice.h"

/* A difference between two copies of a disk that no write explains. A step
 * reports it, and it stays open until somebody acknowledges it:
 * share/doc/internals/differences.md. */

/* What the VM's disk was compared with. */
enum difference_kind {
	DIFFERENCE_REPLICA,
	DIFFERENCE_MIRROR,
	DIFFERENCE_BACKUP,
	DIFFERENCE_BASE, /* a restore compared a backup with its snapshot */
	/* Only its traces are known, as after the loss of the journal. */
	DIFFERENCE_EARLIER,
	DIFFERENCE_KINDS,
};

/* The side that a backup's checksums contradict. */
enum difference_side {
	DIFFERENCE_EITHER,
	DIFFERENCE_HOST,
	DIFFERENCE_PEER,
	DIFFERENCE_SIDES,
};

enum {
	DIFFERENCE_OFFSETS = 3,
	DIFFERENCE_NAME = 33,
	DIFFERENCE_REPORT = 240, /* it fits a line of progress.h */
	/* So many differences in a row keep a copy, and extend the hold. */
	DIFFERENCE_KEPT = 4,
};

struct difference {
	int64_t at_s; /* when it was found */
	enum difference_kind kind;
	enum difference_side bad;
	int64_t kb, places;                     /* 0 places: they are unknown */
	int64_t offsets_kb[DIFFERENCE_OFFSETS]; /* of the first places */
	char disk[DIFFERENCE_NAME];
	char host[DIFFERENCE_NAME], peer[DIFFERENCE_NAME];
	const char *point; /* that has the other version; or "" */
};

/* Each name may be NULL, and is cut to one word. It has no point. */
struct difference difference_new(enum difference_kind kind, int64_t at_s,
    const char *disk, const char *host, const char *peer);
/* Adds a place behind the others. */
void difference_add(struct difference *d, struct range r);

/* Returns out: the report of a step. */
const char *
difference_format(char out[DIFFERENCE_REPORT], const struct difference *d);
/* False if it is malformed. The point stays in the report. */
bool difference_parse(struct difference *d, const char *report);
/* Returns out: what differs and where, the possible causes, and where the other
 * version is. */
const char *
difference_describe(char out[NOTICE_TEXT], const struct difference *d);

/* --- In the journal: difference_state.c --- */

/* The first and the latest of a VM's open differences. Their points hold until
 * the model's next event. */
struct difference_state {
	struct difference v[2];
	size_t n;
	int64_t count;  /* of all */
	int64_t held_s; /* the backups up to then are held */
};

/* Whether the VM has any. */
bool difference_state_of(struct difference_state *s, const struct model *m,
    uint32_t cluster, const char *vm);
/* Whether any VM of the cluster has. */
bool difference_is_open_in(const struct model *m, uint32_t cluster);

/* What the steps of a backup need to know. Each is 0 if there is none. */
struct difference_news {
	int64_t held_s;   /* as above */
	int64_t latest_s; /* the last difference, open or not */
	int64_t acked_s;  /* those up to then are acknowledged */
};

struct difference_news
difference_news(const struct model *m, uint32_t cluster, const char *vm);

/* Takes a step's finding. An EARLIER one counts only if it is neither
 * acknowledged nor open. */
void difference_put(const struct model *m, uint32_t cluster, const char *vm,
    struct difference d, const struct notice_sink *to);
/* That point is gone, so no alarm of the cluster may advise it. */
void difference_forget_point(const struct model *m, uint32_t cluster,
    const char *point, const struct notice_sink *to);

#endif
