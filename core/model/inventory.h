#ifndef CORE_INVENTORY_H
#define CORE_INVENTORY_H

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/base/nameindex.h"
#include "core/config/poolkind.h"
#include "core/model/model.h"
#include "core/model/sourceinfo.h"
#include "core/xen/diskspec.h"

/* Pools, volumes, templates and backups, as the task "list" last printed them.
 * share/doc/internals/storage.md has the format. Hosts are not polled for this.
 */

enum { INVENTORY_MAX = 32 << 20, MANIFEST_DISKS = 64 };

struct pool {
	uint32_t host;
	const struct poolkind *kind;
	uint32_t server; /* the host that has its data */
	const char *name;
	const char *directory; /* of its volumes: "/dev/vg0" */
	const char *thin;      /* the thin pool's LV, a mirror's pair, or "" */
	const char *id;        /* equal on hosts that share it; "": local */
	int64_t size_kb, free_kb;
	const struct conf_pool *declared; /* NULL: it was discovered */
	const char *real; /* the directory without symbolic links; or "" */
	bool unzeroed;    /* a thin pool that hands out chunks as they are */
	bool encrypted;   /* by itself, as are its new volumes */
	/* Of a directory, by the type of its file system. */
	bool lacks_reflinks, may_lack_reflinks;
	bool writable_shared;     /* by lvmlockd or sole_writer */
	int64_t metadata_percent; /* that a thin pool has used; else 0 */
	/* Of the pool "mirror": each host's GROUP/POOL, with a space; else
	 * NULL. Its figures are those of the fuller one. */
	const char *below;
};

struct volume {
	uint32_t host;
	const char *path, *name;
	const char *thin, *origin; /* of an LV; or "" */
	int64_t kb;                /* as its guest sees it */
	const char *id;            /* stays through a rename; or "" */
	int64_t used_kb;           /* of a sparse volume; else 0 */
	int64_t snapshot_kb;       /* that its next snapshot reserves at once */
	const char *block;         /* its own block size in bytes; or "" */
	bool encrypted, reserved;  /* by its pool; all of its space */
	/* Of a mirror's side: "vg0/thin" and "/dev/vg0/xdrbd.100"; else NULL.
	 */
	const char *below, *backing;
	bool is_unmeasured; /* its pool has not reported used_kb */
	/* What ZFS charges to it alone: after compression, and with its
	 * snapshots and its reservation. */
	bool has_charge;
	int64_t charge_kb;
};

/* The volume at `path` needs `base`. */
struct dependency {
	uint32_t host;
	const char *path, *base;
	enum dependency_kind {
		DEPENDS_OVERLAY,  /* on a backing file */
		DEPENDS_SNAPSHOT, /* LVM removes it with its origin */
		DEPENDS_CLONE,    /* thin or ZFS: it survives its origin */
		DEPENDS_UNKNOWN,  /* an image that cannot be read; no base */
	} kind;
};

struct template
{
	const char *name, *setup, *type;
	int64_t kb;
	const char *id; /* changes with its root disk; or "" */
	/* Its further disks, which `prepare` numbers from 1. */
	int64_t more_kb[SOURCE_DISKS - 1];
	size_t nmore;
	const char *letters; /* of all disks, such as "ac"; "": without gaps */
};

/* One host's copy. */
struct iso {
	uint32_t host;
	const char *name;
	int64_t bytes;
};

/* A name server that a host uses. The address is unchecked. */
struct resolver {
	uint32_t host;
	const char *address;
};

struct pci_device {
	uint32_t host;
	const char *address, *id,
	    *driver;          /* "0000:03:00.0", "8086:10fb", "ixgbe" */
	const char *obstacle; /* why no VM can have it; or "" */
	const char *domain;   /* that has it now; or "" */
	const char *name;
	bool is_console; /* the host's screen */
};

struct backup {
	uint32_t cluster;
	const char *vm, *id, *consistency;
	const char *verified, *tested; /* "ok DATE", "FAILED DATE" or "" */
	int64_t kb;
	const char *repository; /* core/model/backupname.h */
	const char *store;      /* core/config/confstore.h */
	const char *verdict;    /* of its test; or "" */
	const char *note;       /* why it is kept; NULL: it is not */
	bool partial;
	/* Since the backup before it in that store; only if has_change. */
	int64_t changed_kb;
	bool has_change;
	bool is_surge; /* that change was far beyond the VM's usual */
	/* It is the last one before a surge, and kept until somebody
	 * acknowledges that. `note` is independent of this. */
	bool is_held;
};

/* The file system that holds a backup store. */
struct store_size {
	const char *name;
	int64_t size_kb, free_kb;
	int64_t content_kb; /* of the store's own folder; -1: unknown */
};

/* Of a cluster's part of a store, for WANT_STORE_CHECK. */
struct store_check {
	uint32_t cluster;
	const char *store;
	const char *error; /* or "" */
};

/* Of a repository that was just read. */
struct newest_backup {
	uint32_t cluster;
	const char *repository, *store;
	int64_t ms; /* the date of its newest good backup; 0: it has none */
};

/* It lists no backup, because all have vanished or its list is damaged. */
struct ruined_repository {
	uint32_t cluster;
	const char *repository, *store;
};

/* A backup that its store should have, as xendeck has not deleted it. */
struct vanished_backup {
	uint32_t cluster;
	const char *repository, *store, *id;
};

/* The contents of a backup that was asked for. */
struct manifest {
	unsigned found; /* in so many clusters */
	bool readable;  /* its format is known */
	uint32_t cluster;
	const char *vm, *repository, *store, *id, *rules, *definition;
	const char *autostart; /* its entry for xendomains; or NULL */
	bool was_off;          /* and not just for the backup */
	bool deleted;          /* its VM was, afterwards */
	bool damaged;          /* as found when its files were listed */
	struct manifest_disk {
		const char *vdev, *path;
		int64_t bytes;
		const char *sum;    /* of cksum(1); NULL in older backups */
		int64_t data_bytes; /* not zeros; 0: unknown */
		int64_t sector;     /* its logical size; 0: unknown */
		bool encrypted;     /* was its volume */
	} disks[MANIFEST_DISKS], omitted[MANIFEST_DISKS];
	struct manifest_disk boot[3]; /* named by needs_noun, without a path */
	size_t ndisks, nomitted, nboot;
};

/* A file in that backup. Names are text: core/base/guestpath.h. */
struct saved_file {
	const char *name;
	int64_t mode, uid, gid, bytes, modified_s;
	const char *target; /* of a symbolic link; else "" */
};

/* What a host reports for core/hosts/update.c. */
struct update_fact {
	uint32_t host; /* MODEL_NONE: this machine */
	const char *kind, *key, *value;
};

/* A folder that its host could not list. Its contents are unknown. */
struct unlisted {
	uint32_t host;
	const char *folder, *why;
};

struct inventory {
	struct arena mem;
	bool known;
	const char *error;          /* of this machine or the store; or NULL */
	const char *template_error; /* why some are not listed; or NULL */
	const char **host_error;    /* by host; NULL: it is listed in full */
	struct unlisted *unlisted;  /* except for these folders */
	size_t nunlisted;
	struct pool *pools;
	struct volume *volumes;
	struct template *templates;
	struct backup *backups; /* each VM's oldest first */
	size_t npools, nvolumes, ntemplates, nbackups;
	struct store_size *stores;
	size_t nstores;
	struct store_check *checks;
	size_t nchecks;
	struct newest_backup *newest;
	size_t nnewest;
	struct ruined_repository *ruined;
	size_t nruined;
	struct vanished_backup *vanished;
	size_t nvanished;
	struct former *formers; /* core/model/former.h */
	size_t nformers;
	struct iso *isos;
	size_t nisos;
	struct resolver *resolvers;
	size_t nresolvers;
	struct pci_device *devices;
	size_t ndevices;
	struct manifest *manifests;
	size_t nmanifests;
	struct manifest manifest; /* the last of those */
	const char *directory; /* that holds the files; NULL: none is listed */
	struct saved_file *files;
	size_t nfiles;
	int64_t omitted_files;
	struct sourceinfo source;
	struct dependency *dependencies;
	size_t ndependencies;
	/* From the journal, for hosts that are not listed. No plan uses them.
	 */
	struct volume *remembered;
	size_t nremembered;
	struct update_fact *update_facts;
	size_t nupdate_facts;
	struct nameindex volumes_by_stem, volumes_by_label, formers_by_key;
	struct nameindex dependencies_by_stem, backups_by_name;
	uint64_t serial; /* counts the listings */
	int64_t read_ms; /* when it came, by the wall clock */
};

const struct inventory *inventory_of(const struct model *m);
/* Replaces it. Lines that it does not understand are skipped. */
void inventory_read(struct model *m, const char *text, size_t len);

/* The last step of inventory_read. */
void inventory_index(struct inventory *inv);
void inventory_free(struct inventory *inv);

/* These three return the next one in the listing's order, or the first after
 * NULL. The kin of a name or path are the volumes, in any folder, whose names
 * differ from it at most by a KIND.LABEL.. in front: a disk, its snapshots,
 * marks and replicas. The host may be MODEL_NONE, for all. */
const struct volume *inventory_next_kin(const struct inventory *inv,
    uint32_t host, const char *name, const struct volume *after);
/* One whose path or base is of that kin, or whose base is unknown. */
const struct dependency *inventory_next_dependency(const struct inventory *inv,
    const char *name, const struct dependency *after);
/* One whose VM or repository has that name. */
const struct backup *inventory_next_backup(const struct inventory *inv,
    const char *name, const struct backup *after);

/* Whether a volume is called KIND.LABEL..NAME. */
bool inventory_has_label(const struct inventory *inv, const char *label);

#define FOR_EACH_KIN(v, inv, host, name)                                       \
	for (const struct volume *(v) = NULL;                                  \
	     ((v) = inventory_next_kin(inv, host, name, v)) != NULL;)

/* Appends the lines of that host's volumes, for NOTICE_DISKS. */
void
inventory_put_volumes(struct buf *out, const struct model *m, uint32_t host);

/* The folder of that host that is, or directly holds, the path; or NULL. */
const struct unlisted *inventory_unlisted(const struct inventory *inv,
    uint32_t host, const char *path);
/* -1 if it lacks a host or a folder, and names the first. */
int inventory_check_whole(const struct model *m, struct err *err);

/* Whether that host is asked for the pool. */
bool inventory_lists(const struct conf *conf, const struct conf_pool *p,
    uint32_t host);
/* For inventory_read, which leaves room for a pool for each side. */
void inventory_add_mirrors(struct inventory *inv, const struct conf *conf);
/* The thin pool that holds this side of a mirror; NULL for other volumes. */
const struct pool *
inventory_below(const struct inventory *inv, const struct volume *v);
/* Whether a thin pool takes this volume group's space, which is then meant to
 * be full. */
bool
inventory_holds_thin_pool(const struct inventory *inv, const struct pool *p);
/* The path that the volume would have under that name. Returns out. */
const char *inventory_path_as(char out[DISK_PATH_MAX], const struct volume *v,
    const char *name);
/* By path alone, whatever their hosts. */
bool inventory_is_in(const struct volume *v, const struct pool *p);

#endif
