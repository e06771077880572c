#ifndef CORE_COPYRECORD_H
#define CORE_COPYRECORD_H

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/base/uuid.h"
#include "core/model/lineage.h"

/* What a host records about its copy of one VM's local disks.
 * share/doc/internals/replication.md has the format. */

enum { COPYRECORD_MAX = 4 << 20, COPYRECORD_LIST_MAX = 256 };

enum copyrecord_role {
	COPYRECORD_REPLICA,
	COPYRECORD_PROMOTING, /* a replica that may have the VM's names */
	COPYRECORD_OUTDATED,  /* it is to become a replica */
	COPYRECORD_CURRENT,
	COPYRECORD_GONE, /* no disks; it outdates the copies on its peers */
	COPYRECORD_ROLES,
};

struct copyrecord_list {
	const char **v;
	size_t n;
};

/* No text is NULL. */
struct copyrecord {
	const char *vm;
	struct uuid uuid; /* nil: the VM's definition has none */
	enum copyrecord_role role;
	struct lineage lineage;
	const char *source; /* the host that the data came from */
	bool moved; /* by a move, which has updated that host's record */
	/* "HOST\tBOOT-ID": the other hosts that may have a copy, and the boot
	 * of this host in which theirs was last known not to be newer. */
	struct copyrecord_list peers;
	/* The peers whose own disks are older, even if they have no record. */
	struct copyrecord_list overruled;
	struct copyrecord_list disks; /* the paths that the VM uses here */
	/* "PATH\tIDENTITY" of those that the last round has read. */
	struct copyrecord_list volumes;
	/* How often the VM had gone back in time when the copy had this data.
	 */
	int64_t rewinds;
	/* The mark of the replica that a promotion has made this copy; or "".
	 */
	const char *promoted;
	/* Of a replica. */
	const char
	    *rejected; /* the "restore" or the like that it lacks; or "" */
	const char
	    *rejected_for; /* the time of that point, by utc_text; or "" */
	const char *label; /* the VM's name in its volumes' names */
	struct copyrecord_list spares; /* as disks, but not part of it */
	const char *mark;  /* the TIME of its marks; "": it is not complete */
	int64_t ms;        /* it has all writes until then, by the wall clock */
	bool running;      /* the VM ran at that time */
	const char *clock; /* the machine whose clock gave ms; or "" */
	int64_t host_ms;   /* the same moment by this host's clock; or 0 */
	const char *writer;  /* "round TOKEN" or "move TOKEN"; or "" */
	const char *arrival; /* the token of a move whose result is open */
	const char *def_path;
	const char *def_shown; /* the definition, without its passwords */
	struct copyrecord_list
	    needs; /* for observers, as needs_line has them */
	/* Observers do not report these two. */
	const char *def_text;
	const char *recovery; /* the arguments of that move */
};

/* An empty record of that VM, whose name it borrows. */
void
copyrecord_init(struct copyrecord *r, const char *vm, const struct uuid *uuid);

/* Reads the next record in the text, which may have other lines too, into the
 * arena. Returns 1, 0 at the end, or -1 if that record is damaged or of a later
 * format. *text moves on in any case. */
int copyrecord_read(struct copyrecord *r, struct arena *a, const char **text);
/* -1 if it does not fit. */
int copyrecord_write(struct buf *out, const struct copyrecord *r);

/* Sets def_text and def_shown. */
void copyrecord_define(struct copyrecord *r, struct arena *a, const char *text);

/* Marks a complete replica as rejected, if the current copy has gone back since
 * its last round. Its host may have been away at that time. */
void copyrecord_heed_rewinds(struct copyrecord *replica,
    const struct copyrecord *current);
/* Takes into a copy's record that the VM has gone back to that point. */
void
copyrecord_go_back(struct copyrecord *r, const char *cause, const char *point);

bool copyrecord_has(const struct copyrecord_list *l, const char *value);
/* Borrows the value, unless the list has it or is full. */
void
copyrecord_add(struct copyrecord_list *l, struct arena *a, const char *value);

void
copyrecord_drop(struct copyrecord_list *l, struct arena *a, const char *value);

/* Of the entry "KEY\tVALUE"; or NULL. */
const char *copyrecord_value(const struct copyrecord_list *l, const char *key);

/* That peer's boot id, which may be ""; NULL if the host is no peer. */
const char *copyrecord_peer(const struct copyrecord *r, const char *host);
/* Adds the peer, or changes its boot id. NULL removes it. */
void copyrecord_set_peer(struct copyrecord *r, struct arena *a,
    const char *host, const char *boot_id);
/* The host's name in an entry of peers. Returns out. */
enum { COPYRECORD_HOST = 256 };
const char *copyrecord_peer_name(char out[COPYRECORD_HOST], const char *entry);

#endif
