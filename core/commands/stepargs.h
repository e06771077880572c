#ifndef CORE_STEPARGS_H
#define CORE_STEPARGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The arguments of steps, by family. A step also gets those that its task
 * shares, which may be of any family. stepfields.c has the key under which each
 * member is stored, and stepcodec.h reads and writes them. */

#define STEP_LIST(type)                                                        \
	struct {                                                               \
		const type *v;                                                 \
		size_t n;                                                      \
	}

struct step_texts {
	const char *const *v;
	size_t n;
};

/* For a number whose 0 differs from its absence. */
struct step_optional {
	bool given;
	int64_t value;
};

struct volume_args {
	const char *thin; /* from pool_layout() */
	const char *back; /* the name that it gets if the task fails */
	const char *snapshot;
	const char *pool;
	int64_t needs_kb, grow_kb;
	struct step_optional room_kb; /* of that pool */
	int64_t fill_percent;         /* that it may reach; 0: the usual */
	const char *from_host, *from_path, *from_format;
	const char *template_name, *template_id;
	bool on_host, is_new, shared, shrink;
	struct step_texts sharers, layers; /* from pool_permit() */
};

struct image_disk {
	const char *path, *format;
};

/* Images, templates and ISOs, and the set-up of the guest in them. */
struct image_args {
	const char *kind, *checksum, *iso_host;
	int64_t disk;                       /* of the source, from 0 */
	STEP_LIST(struct image_disk) disks; /* of the VM behind a template */
	const char *setup, *type, *uuid, *key, *user_data, *swap, *vdevs;
	bool optional; /* a set-up that fails is only a warning */
	bool loader;   /* the disk gets a BIOS boot loader */
	struct step_texts macs;
	const char *address, *gateway, *dns;
	const char *default_dns; /* for a guest that has none of its own */
};

struct path_pair {
	const char *from, *to;
};

struct path_pairs {
	const struct path_pair *v;
	size_t n;
};

/* Snapshots of all disks at one instant. */
struct snap_args {
	struct path_pairs disks;
	struct step_texts assumed_raw, idle; /* paths, to be checked */
	const char *freeze, *thaw;
	int64_t percent; /* on thick LVM; 0: snapshot_percent */
	bool pause, cloned;
};

struct omitted_disk {
	const char *vdev, *path, *format;
};

struct tracked_disk {
	const char *vdev, *path, *snapshot;
	const char *base; /* the name under which that stays; "": it does not */
};

struct backup_args {
	const char *store, *repository; /* "": the main one; the VM's name */
	const char *id;
	const char *records; /* the result counts as: see jobs_backup.c */
	const char *def_host, *def, *rules, *consistency, *autostart;
	const char *vdev, *origin, *base, *sum;
	int64_t size_kb, bytes, compare_ms;
	int64_t sector; /* bytes; 0: not recorded */
	bool full, unmarked, off;
	bool read_back; /* the repository may be damaged */
	/* It belongs to a schedule whose verification reads the newest backup,
	 * and that is enough for an ordinary week. */
	bool reads_once;
	bool refilled; /* a repair and a new backup have preceded this step */
	bool salvage;  /* a disk may have gaps */
	bool has_past; /* the journal knows of an earlier backup there */
	STEP_LIST(struct omitted_disk) omitted;
	STEP_LIST(struct tracked_disk) tracked;
	struct step_texts untracked, deleted_vms, undeleted_vms;
	struct path_pairs renamed; /* from a repository to its VM's name */
	int64_t planned_ms;        /* when those names were true */
	int64_t latest_ms; /* for the shutdown, by the wall clock; 0: none */
	bool was_full;     /* the store, at its last job */
	bool can_wait;     /* it is scheduled, and its VM is not down for it */
	struct step_texts checked_stores;
	struct path_pairs retentions;   /* from such a store to its `keep` */
	struct step_texts pool_folders; /* of the pools that nobody declared */
	struct step_texts hosts_off; /* proven so when the step was planned */
	const char *keep, *owner; /* for pruning: borg's options, and a UUID */
	int64_t held_s, acked_s, reverted_s; /* as in struct surge_news */
	const char *note, *stage;
	bool release;
	struct step_optional newest_left_ms;
	int64_t stall_ms; /* for borg, in place of the usual limit */
};

struct listed_host {
	const char *name, *places;
};

struct listed_repository {
	const char *cluster, *name;
};

struct list_args {
	STEP_LIST(struct listed_host) hosts;
	const char *backups, *only_store, *clusters;
	bool store_sizes;
	STEP_LIST(struct listed_repository) repositories; /* of a renamed VM */
};

/* A restore test. */
struct test_args {
	const char *vm, *text, *reported_ip, *gateways;
	int64_t seconds, nics;
	struct step_texts ips, leftovers;
	struct path_pairs clones; /* of a replica's disks */
	struct path_pairs disks;  /* from their scratch names */
};

struct moved_disk {
	const char *path, *id, *scratch;
	int64_t kb, room_kb;
	bool tracked;
	const char *attached, *name, *aside; /* not within one host */
};

/* Disks and a definition that go from the source to the target. */
struct move_args {
	STEP_LIST(struct moved_disk) disks;
	const char *label, *login;
	int64_t kb_s, attached, max_downtime_ms;
	bool paused;
	bool compare; /* a return needs equal disks on both hosts */
	const char *def_text, *def_path, *def_old, *def_old_text, *def_aside;
};

struct replicated_disk {
	const char *path, *name, *thin; /* the last two on the target */
	int64_t room_kb;
	const char *volume; /* its path and ID, as in a copy record */
	/* Both hosts' answers to `names`, as the plan has seen them; or "". */
	const char *here, *there;
};

struct outdated_disk {
	const char *path, *id, *aside;
};

struct dropped_volume {
	const char *host, *path;
};

struct replica_args {
	const char *host;
	int64_t ms, verify_ms;
	const char
	    *record; /* the source's name, then a promotion's arguments */
	STEP_LIST(struct replicated_disk) disks;
	bool zeroed, scheduled;
	bool swollen; /* it takes more space than its disks */
	bool first;   /* a disk has no replica yet */
	bool small;   /* and there is little to copy */
	bool routine; /* guard's, and the round before it went well */
	const char *outdates, *patch, *def_file; /* of a promotion */
	STEP_LIST(struct outdated_disk) outdated;
	struct path_pairs snapshots; /* of those, to be set aside */
	STEP_LIST(struct dropped_volume) dropped;
	struct step_texts peer_of;
	const char *cause; /* the drop only frees space, and fails with this */
	bool ends, volumes_only;
};

struct switched_disk {
	const char *path, *id, *pool; /* of the plain LV on the source */
	const char *twin, *twin_pool; /* the same on the target */
	int64_t kb;
};

/* Disks that become a mirror, or plain volumes again. */
struct switch_args {
	STEP_LIST(struct switched_disk) disks;
	const char *twin_def; /* the path of the definition on the target */
	bool ends;
};

/* The hosts' records: core/model/copyrecord.h. */
struct copy_args {
	const char *uuid, *generation, *generation_token, *source_generation;
	const char *boot_id, *newest_mark, *successor, *new_name, *new_uuid;
	struct step_texts overrules;
};

/* Changes to a host: its set-up, HA and PCI devices. */
struct server_args {
	int64_t dom0_kb, pool_kb;
	const char *bridge, *group, *pool_name, *device, *change;
	bool forwarding;
	const char *packages, *cib;
	const char *corosync; /* only in jobs of earlier versions */
	const char *only;     /* one of root's SSH files */
	struct step_texts down;
};

struct update_args {
	const char *command, *hostname, *mark, *stuck, *own_vm;
	bool with_disks, cold;
	struct step_texts hosts, bridges, pools;
	struct step_texts words; /* options, for the host that takes over */
};

/* The test of a device that is not saved yet. */
struct fence_args {
	const char *agent, *seconds, *options;
	const char *password_file, *secrets_file;
};

/* The test of a receiver of alarms that is not saved yet. */
struct notify_args {
	const char *url, *smtp, *sender, *user, *password_file;
	bool heartbeat;
};

struct renamed_volume {
	const char *host, *from, *to, *back;
};

struct pending_step {
	const char *name, *host, *text, *holds, *body;
};

struct recovery_args {
	STEP_LIST(struct renamed_volume) renames;
	struct step_texts forward; /* their IDs, if they are to be completed */
	struct step_texts scratch;
	struct step_texts off; /* hosts that are proven off */
	const char *scratch_path, *defined_on, *definition; /* of a new disk */
	bool draft;                                         /* a template's */
	bool repair;                            /* a later job runs it */
	STEP_LIST(struct pending_step) pending; /* see unfinished.h */
};

struct stepargs {
	const char *token, *host, *title;
	const char *about, *subject; /* the VMs whose history has the task */
	bool deletes;                /* that VM */
	const char *rewinds; /* its disks, by a "restore" or "rollback" */
	bool attended; /* the step is skipped if the job has lain unattended */
	const char *new_hosts; /* changes of settings that are not saved yet */
	const char *new_file;  /* a password's; it goes unless they are saved */

	/* What several families use. */
	const char *cluster, *vm, *name, *part, *source, *target, *peer;
	const char *path, *format, *id, *to, *file;
	int64_t domid, kb;
	struct step_texts disks, peers;

	struct volume_args volume;
	struct image_args image;
	struct snap_args snap;
	struct backup_args backup;
	struct list_args list;
	struct test_args test;
	struct move_args move;
	struct replica_args replica;
	struct switch_args mirror;
	struct copy_args copy;
	struct server_args server;
	struct update_args update;
	struct fence_args fence;
	struct notify_args notify;
	struct recovery_args recovery;

	/* Set by reading. */
	const char *lines;
	const char *bad_key; /* it is unknown, or its value invalid; or NULL */
};

#endif
