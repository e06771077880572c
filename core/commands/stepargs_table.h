/* The table of steps' arguments. stepargs.h makes structs of it, and
 * stepfields.c their stored form. A row has its struct, its member, and then:
 *
 *   TEXT      the key of a const char *
 *   NUMBER    the key of an int64_t
 *   OPTIONAL  the key of a struct step_optional
 *   FLAG      the key of a bool
 *   TEXTS     the key of a struct step_texts
 *   PAIRS     the two keys of a struct path_pairs
 *   LIST      the struct of its items, which begins with a TEXT
 *   FAMILY    the struct that it is
 *
 * Journals and the hosts' records hold the keys, so they never change. Neither
 * does the order of an item's rows, by which earlier versions read it. */

/* clang-format off */
STRUCT(volume_args)
	TEXT(volume_args, thin, "thin") /* from pool_layout() */
	/* back: the name that it gets if the task fails */
	TEXT(volume_args, back, "back")
	TEXT(volume_args, snapshot, "snapshot")
	TEXT(volume_args, pool, "pool")
	NUMBER(volume_args, needs_kb, "needs")
	NUMBER(volume_args, grow_kb, "grow_kb")
	OPTIONAL(volume_args, room_kb, "room") /* of that pool */
	/* fill_percent: that it may reach; 0: the usual */
	NUMBER(volume_args, fill_percent, "fill_percent")
	TEXT(volume_args, from_host, "from_host")
	TEXT(volume_args, from_path, "from_path")
	TEXT(volume_args, from_format, "from_format")
	TEXT(volume_args, template_name, "template")
	TEXT(volume_args, template_id, "template_id")
	TEXT(volume_args, like, "like") /* the zvol whose key it takes */
	FLAG(volume_args, encrypted, "encrypted")
	FLAG(volume_args, on_host, "on_host")
	FLAG(volume_args, is_new, "new")
	FLAG(volume_args, shared, "shared")
	FLAG(volume_args, shrink, "shrink")
	TEXTS(volume_args, sharers, "peers") /* from pool_permit() */
	TEXTS(volume_args, layers, "layer") /* from pool_permit() */
END_STRUCT

STRUCT(image_disk)
	TEXT(image_disk, path, "path")
	TEXT(image_disk, format, "format")
END_STRUCT

/* Images, templates and ISOs, and the set-up of the guest in them. */
STRUCT(image_args)
	TEXT(image_args, kind, "kind")
	TEXT(image_args, checksum, "checksum")
	TEXT(image_args, iso_host, "iso_host")
	NUMBER(image_args, disk, "disk") /* of the source, from 0 */
	LIST(image_args, disks, image_disk) /* of the VM behind a template */
	TEXT(image_args, setup, "setup")
	TEXT(image_args, type, "type")
	TEXT(image_args, uuid, "uuid")
	TEXT(image_args, key, "key")
	TEXT(image_args, user_data, "user_data")
	TEXT(image_args, swap, "swap")
	TEXT(image_args, vdevs, "vdevs")
	/* optional: a set-up that fails is only a warning */
	FLAG(image_args, optional, "optional")
	/* loader: the disk gets a BIOS boot loader */
	FLAG(image_args, loader, "loader")
	TEXTS(image_args, macs, "mac")
	TEXT(image_args, address, "address")
	TEXT(image_args, gateway, "gateway")
	TEXT(image_args, dns, "dns")
	/* default_dns: for a guest that has none of its own */
	TEXT(image_args, default_dns, "default_dns")
END_STRUCT

/* Snapshots of all disks at one instant. */
STRUCT(snap_args)
	PAIRS(snap_args, disks, "snap_of", "snap")
	TEXTS(snap_args, assumed_raw, "assumed_raw") /* paths, to be checked */
	TEXTS(snap_args, idle, "idle") /* paths, to be checked */
	TEXT(snap_args, freeze, "freeze")
	TEXT(snap_args, thaw, "thaw")
	/* percent: on thick LVM; 0: snapshot_percent */
	NUMBER(snap_args, percent, "snap_percent")
	FLAG(snap_args, pause, "pause")
	FLAG(snap_args, cloned, "cloned")
END_STRUCT

STRUCT(omitted_disk)
	TEXT(omitted_disk, vdev, "omit")
	TEXT(omitted_disk, path, "omit_path")
	TEXT(omitted_disk, format, "omit_format")
END_STRUCT

STRUCT(tracked_disk)
	TEXT(tracked_disk, vdev, "keep")
	TEXT(tracked_disk, path, "keep_of")
	TEXT(tracked_disk, snapshot, "keep_from")
	/* base: the name under which that stays; "": it does not */
	TEXT(tracked_disk, base, "keep_as")
END_STRUCT

STRUCT(backup_args)
	TEXT(backup_args, store, "store") /* "": the main one */
	TEXT(backup_args, repository, "repository") /* "": the VM's name */
	TEXT(backup_args, id, "backup")
	/* records: the result counts as: see jobs_backup.c */
	TEXT(backup_args, records, "records")
	FLAG(backup_args, was_full, "was_full") /* the store, at its last job */
	/* can_wait: it is scheduled, and its VM is not down for it */
	FLAG(backup_args, can_wait, "can_wait")
	/* reads_once: it belongs to a schedule whose verification reads the
	 * newest backup, and that is enough for an ordinary week */
	FLAG(backup_args, reads_once, "reads_once")
	TEXT(backup_args, def_host, "def_host")
	TEXT(backup_args, def, "def")
	TEXT(backup_args, rules, "rules")
	TEXT(backup_args, autostart, "autostart")
	TEXT(backup_args, consistency, "consistency")
	TEXT(backup_args, vdev, "vdev")
	TEXT(backup_args, origin, "origin")
	TEXT(backup_args, base, "base")
	TEXT(backup_args, sum, "sum")
	NUMBER(backup_args, size_kb, "size")
	NUMBER(backup_args, bytes, "bytes")
	NUMBER(backup_args, sector, "sector") /* bytes; 0: not recorded */
	NUMBER(backup_args, compare_ms, "compare_ms")
	FLAG(backup_args, full, "full")
	/* read_back: the repository may be damaged */
	FLAG(backup_args, read_back, "read_back")
	/* refilled: a repair and a new backup have preceded this step */
	FLAG(backup_args, refilled, "refilled")
	FLAG(backup_args, salvage, "salvage") /* a disk may have gaps */
	/* has_past: the journal knows of an earlier backup there */
	FLAG(backup_args, has_past, "has_past")
	FLAG(backup_args, unmarked, "unmarked")
	FLAG(backup_args, off, "off")
	LIST(backup_args, omitted, omitted_disk)
	LIST(backup_args, tracked, tracked_disk)
	TEXTS(backup_args, untracked, "untrack")
	TEXTS(backup_args, deleted_vms, "deleted_vm")
	TEXTS(backup_args, undeleted_vms, "undeleted_vm")
	/* renamed: from a repository to its VM's name */
	PAIRS(backup_args, renamed, "renamed_vm", "renamed_vm_to")
	/* planned_ms: when those names were true */
	NUMBER(backup_args, planned_ms, "planned_ms")
	/* latest_ms: for the shutdown, by the wall clock; 0: none */
	NUMBER(backup_args, latest_ms, "latest_ms")
	TEXTS(backup_args, checked_stores, "checked_store")
	/* retentions: from such a store to its `keep` */
	PAIRS(backup_args, retentions, "pruned_store", "pruned_store_keep")
	/* pool_folders: of the pools that nobody declared */
	TEXTS(backup_args, pool_folders, "pool_folder")
	/* hosts_off: proven so when the step was planned */
	TEXTS(backup_args, hosts_off, "host_off")
	TEXT(backup_args, keep, "retention") /* for pruning: borg's options */
	TEXT(backup_args, owner, "owner") /* for pruning: a UUID */
	TEXT(backup_args, note, "note")
	NUMBER(backup_args, held_s, "held_s") /* as in struct surge_news */
	NUMBER(backup_args, acked_s, "acked_s") /* as in struct surge_news */
	/* reverted_s: as in struct surge_news */
	NUMBER(backup_args, reverted_s, "reverted_s")
	NUMBER(backup_args, restored_s, "restored_s") /* likewise */
	NUMBER(backup_args, hold_s, "hold_s") /* core/model/hold.h */
	/* These three: as in struct difference_news */
	NUMBER(backup_args, differed_held_s, "differed_held_s")
	NUMBER(backup_args, differed_s, "differed_s")
	NUMBER(backup_args, differed_acked_s, "differed_acked_s")
	NUMBER(backup_args, promised_hours, "promised_hours")
	FLAG(backup_args, manual, "manual") /* no schedule makes it */
	TEXT(backup_args, stage, "stage")
	FLAG(backup_args, release, "release")
	OPTIONAL(backup_args, newest_left_ms, "newest_left_ms")
	/* stall_ms: for borg, in place of the usual limit */
	NUMBER(backup_args, stall_ms, "stall_ms")
END_STRUCT

STRUCT(listed_host)
	TEXT(listed_host, name, "list_host")
	TEXT(listed_host, places, "places")
END_STRUCT

STRUCT(listed_repository)
	TEXT(listed_repository, cluster, "in")
	TEXT(listed_repository, name, "repository")
END_STRUCT

STRUCT(list_args)
	LIST(list_args, hosts, listed_host)
	TEXT(list_args, backups, "backups")
	FLAG(list_args, store_sizes, "store_sizes")
	FLAG(list_args, store_content, "store_content")
	TEXT(list_args, only_store, "only_store")
	TEXT(list_args, clusters, "clusters")
	LIST(list_args, repositories, listed_repository) /* of a renamed VM */
END_STRUCT

/* A restore test. */
STRUCT(test_args)
	TEXT(test_args, vm, "test_vm")
	TEXT(test_args, text, "text")
	TEXT(test_args, reported_ip, "reported_ip")
	TEXT(test_args, gateways, "gateways")
	NUMBER(test_args, seconds, "seconds")
	NUMBER(test_args, nics, "nics")
	TEXTS(test_args, ips, "ip")
	TEXTS(test_args, leftovers, "leftover")
	/* clones: of a replica's disks */
	PAIRS(test_args, clones, "clone_of", "clone_as")
	/* disks: from their scratch names */
	PAIRS(test_args, disks, "test_scratch", "test_disk")
END_STRUCT

STRUCT(moved_disk)
	/* The key is an old name: a mirror's disks are switched_disk. */
	TEXT(moved_disk, path, "mirror")
	TEXT(moved_disk, id, "disk_id")
	NUMBER(moved_disk, kb, "disk_kb")
	TEXT(moved_disk, scratch, "disk_scratch")
	FLAG(moved_disk, tracked, "disk_tracked")
	NUMBER(moved_disk, room_kb, "disk_room")
	TEXT(moved_disk, attached, "disk_attached") /* not within one host */
	TEXT(moved_disk, name, "disk_name") /* not within one host */
	TEXT(moved_disk, aside, "disk_aside") /* not within one host */
END_STRUCT

/* Disks and a definition that go from the source to the target. */
STRUCT(move_args)
	LIST(move_args, disks, moved_disk)
	TEXT(move_args, label, "label")
	TEXT(move_args, login, "login")
	NUMBER(move_args, kb_s, "kb_s")
	NUMBER(move_args, attached, "attached")
	NUMBER(move_args, max_downtime_ms, "max_downtime_ms")
	FLAG(move_args, paused, "paused")
	/* compare: a return needs equal disks on both hosts */
	FLAG(move_args, compare, "compare")
	TEXT(move_args, def_text, "def_text")
	TEXT(move_args, def_path, "def_path")
	TEXT(move_args, def_old, "def_old")
	TEXT(move_args, def_old_text, "def_old_text")
	TEXT(move_args, def_aside, "def_aside")
END_STRUCT

STRUCT(replicated_disk)
	TEXT(replicated_disk, path, "disk")
	TEXT(replicated_disk, name, "disk_name") /* on the target */
	TEXT(replicated_disk, thin, "disk_thin") /* on the target */
	NUMBER(replicated_disk, room_kb, "disk_room")
	/* volume: its path and ID, as in a copy record */
	TEXT(replicated_disk, volume, "disk_volume")
	/* Both hosts' answers to `names`, as the plan has seen them; or "". */
	TEXT(replicated_disk, here, "disk_here")
	TEXT(replicated_disk, there, "disk_there")
END_STRUCT

STRUCT(outdated_disk)
	TEXT(outdated_disk, path, "disk")
	TEXT(outdated_disk, id, "disk_id")
	TEXT(outdated_disk, aside, "disk_aside")
END_STRUCT

STRUCT(dropped_volume)
	TEXT(dropped_volume, host, "drop_on")
	TEXT(dropped_volume, path, "drop")
END_STRUCT

STRUCT(replica_args)
	TEXT(replica_args, host, "replica_on")
	NUMBER(replica_args, ms, "replica_ms")
	NUMBER(replica_args, verify_ms, "verify_ms")
	/* record: the source's name, then a promotion's arguments */
	TEXT(replica_args, record, "record")
	LIST(replica_args, disks, replicated_disk)
	FLAG(replica_args, zeroed, "zeroed")
	/* swollen: it takes more space than its disks */
	FLAG(replica_args, swollen, "swollen")
	FLAG(replica_args, scheduled, "scheduled")
	FLAG(replica_args, first, "first_copy") /* a disk has no replica yet */
	/* small: and there is little to copy */
	FLAG(replica_args, small, "small_copy")
	/* routine: guard's, and the round before it went well */
	FLAG(replica_args, routine, "routine")
	/* follows: its job replaces the disks and may start the VM first */
	FLAG(replica_args, follows, "follows")
	/* undoes: a promotion's replica lacks that "restore" or "rollback" */
	TEXT(replica_args, undoes, "undoes")
	TEXT(replica_args, outdates, "outdates") /* of a promotion */
	TEXT(replica_args, patch, "patch") /* of a promotion */
	TEXT(replica_args, def_file, "def_file") /* of a promotion */
	LIST(replica_args, outdated, outdated_disk)
	/* snapshots: of those, to be set aside */
	PAIRS(replica_args, snapshots, "snapshot", "snapshot_aside")
	LIST(replica_args, dropped, dropped_volume)
	TEXTS(replica_args, peer_of, "peer_of")
	/* cause: the drop only frees space, and fails with this */
	TEXT(replica_args, cause, "cause")
	FLAG(replica_args, ends, "ends")
	FLAG(replica_args, volumes_only, "volumes_only")
END_STRUCT

STRUCT(switched_disk)
	TEXT(switched_disk, path, "side") /* of the plain LV on the source */
	TEXT(switched_disk, id, "side_id") /* of that LV */
	TEXT(switched_disk, pool, "side_pool") /* of that LV */
	TEXT(switched_disk, twin, "side_twin") /* the same on the target */
	TEXT(switched_disk, twin_pool, "side_twin_pool") /* of the twin */
	NUMBER(switched_disk, kb, "side_kb")
END_STRUCT

/* Disks that become a mirror, or plain volumes again. */
STRUCT(switch_args)
	LIST(switch_args, disks, switched_disk)
	/* twin_def: the path of the definition on the target */
	TEXT(switch_args, twin_def, "twin_def")
	FLAG(switch_args, ends, "ends_mirror")
END_STRUCT

/* The hosts' records: core/model/copyrecord.h. */
STRUCT(copy_args)
	TEXT(copy_args, uuid, "copy_uuid")
	TEXT(copy_args, generation, "generation")
	TEXT(copy_args, generation_token, "generation_token")
	TEXT(copy_args, source_generation, "source_generation")
	TEXT(copy_args, boot_id, "boot_id")
	TEXT(copy_args, newest_mark, "newest_mark")
	TEXT(copy_args, successor, "successor")
	TEXT(copy_args, new_name, "new_name")
	TEXT(copy_args, new_uuid, "new_uuid")
	TEXTS(copy_args, overrules, "overrules")
END_STRUCT

/* Changes to a host: its set-up, HA and PCI devices. */
STRUCT(server_args)
	NUMBER(server_args, dom0_kb, "dom0_kb")
	NUMBER(server_args, pool_kb, "pool_kb")
	TEXT(server_args, bridge, "bridge")
	TEXT(server_args, group, "group")
	TEXT(server_args, pool_name, "pool_name")
	TEXT(server_args, device, "device")
	TEXT(server_args, change, "change")
	FLAG(server_args, forwarding, "forwarding")
	TEXT(server_args, packages, "packages")
	TEXT(server_args, cib, "cib")
	/* corosync: only in jobs of earlier versions */
	TEXT(server_args, corosync, "corosync")
	TEXT(server_args, only, "only") /* one of root's SSH files */
	TEXTS(server_args, down, "down")
	/* For the rules of routed and NAT guests; see filtersetup.sh. */
	TEXT(server_args, kept_apart, "kept_apart")
	TEXT(server_args, allowed, "allowed_ranges")
	TEXT(server_args, stamp, "rules_stamp")
END_STRUCT

STRUCT(update_args)
	TEXT(update_args, command, "command")
	TEXT(update_args, hostname, "hostname")
	TEXT(update_args, mark, "mark")
	TEXT(update_args, stuck, "stuck")
	TEXT(update_args, own_vm, "own_vm")
	FLAG(update_args, with_disks, "with_disks")
	FLAG(update_args, cold, "cold")
	TEXTS(update_args, hosts, "update")
	TEXTS(update_args, bridges, "bridge")
	TEXTS(update_args, pools, "expected_pool")
	/* words: options, for the host that takes over */
	TEXTS(update_args, words, "word")
END_STRUCT

/* The test of a device that is not saved yet. */
STRUCT(fence_args)
	TEXT(fence_args, agent, "agent")
	TEXT(fence_args, seconds, "seconds")
	TEXT(fence_args, options, "options")
	TEXT(fence_args, password_file, "password_file")
	TEXT(fence_args, secrets_file, "secrets_file")
END_STRUCT

/* The test of a receiver of alarms that is not saved yet. */
STRUCT(notify_args)
	TEXT(notify_args, url, "url")
	TEXT(notify_args, smtp, "smtp")
	TEXT(notify_args, sender, "sender")
	TEXT(notify_args, user, "smtp_user")
	TEXT(notify_args, password_file, "password_file")
	FLAG(notify_args, heartbeat, "heartbeat")
END_STRUCT

STRUCT(renamed_volume)
	TEXT(renamed_volume, host, "on")
	TEXT(renamed_volume, from, "from")
	TEXT(renamed_volume, to, "to")
	TEXT(renamed_volume, back, "back")
END_STRUCT

STRUCT(pending_step)
	TEXT(pending_step, name, "step")
	TEXT(pending_step, host, "on")
	TEXT(pending_step, text, "text")
	TEXT(pending_step, holds, "holds")
	TEXT(pending_step, body, "body")
END_STRUCT

STRUCT(recovery_args)
	LIST(recovery_args, renames, renamed_volume)
	/* forward: their IDs, if they are to be completed */
	TEXTS(recovery_args, forward, "forward")
	TEXTS(recovery_args, scratch, "scratch")
	TEXTS(recovery_args, off, "proven_off") /* hosts that are proven off */
	TEXT(recovery_args, scratch_path, "scratch_path") /* of a new disk */
	TEXT(recovery_args, defined_on, "defined_on") /* of a new disk */
	TEXT(recovery_args, definition, "definition") /* of a new disk */
	FLAG(recovery_args, draft, "draft") /* a template's */
	FLAG(recovery_args, repair, "repair") /* a later job runs it */
	LIST(recovery_args, pending, pending_step) /* see unfinished.h */
END_STRUCT

STRUCT(stepargs)
	TEXT(stepargs, token, "token")
	TEXT(stepargs, host, "host")
	TEXT(stepargs, title, "title")
	TEXT(stepargs, about, "about") /* the VMs whose history has the task */
	TEXT(stepargs, subject, "subject") /* the same */
	FLAG(stepargs, deletes, "deletes") /* that VM */
	/* rewinds: its disks, by a "restore" or "rollback" */
	TEXT(stepargs, rewinds, "rewinds")
	/* rewinds_to: the time of that point, as utc_text has it; or none */
	TEXT(stepargs, rewinds_to, "rewinds_to")
	/* attended: the step is skipped if the job has lain unattended */
	FLAG(stepargs, attended, "attended")
	/* new_hosts: changes of settings that are not saved yet */
	TEXT(stepargs, new_hosts, "new_hosts")
	/* new_file: a password's; it goes unless they are saved */
	TEXT(stepargs, new_file, "new_file")

	/* What several families use. */
	TEXT(stepargs, cluster, "cluster")
	TEXT(stepargs, vm, "vm")
	TEXT(stepargs, name, "name")
	TEXT(stepargs, part, "part")
	TEXT(stepargs, file, "file")
	TEXT(stepargs, source, "source")
	TEXT(stepargs, target, "target")
	TEXT(stepargs, peer, "peer")
	TEXT(stepargs, path, "path")
	TEXT(stepargs, format, "format")
	TEXT(stepargs, id, "id")
	TEXT(stepargs, to, "to")
	NUMBER(stepargs, domid, "domid")
	NUMBER(stepargs, kb, "kb")
	TEXTS(stepargs, disks, "disk")
	TEXTS(stepargs, peers, "peer")

	FAMILY(stepargs, volume, volume_args)
	FAMILY(stepargs, image, image_args)
	FAMILY(stepargs, snap, snap_args)
	FAMILY(stepargs, backup, backup_args)
	FAMILY(stepargs, list, list_args)
	FAMILY(stepargs, test, test_args)
	FAMILY(stepargs, move, move_args)
	FAMILY(stepargs, replica, replica_args)
	FAMILY(stepargs, mirror, switch_args)
	FAMILY(stepargs, copy, copy_args)
	FAMILY(stepargs, server, server_args)
	FAMILY(stepargs, update, update_args)
	FAMILY(stepargs, fence, fence_args)
	FAMILY(stepargs, notify, notify_args)
	FAMILY(stepargs, recovery, recovery_args)

	/* Set by reading. */
	UNSTORED(stepargs, lines)
	/* bad_key: it is unknown, or its value invalid; or NULL */
	UNSTORED(stepargs, bad_key)
END_STRUCT
/* clang-format on */

#undef STRUCT
#undef END_STRUCT
#undef TEXT
#undef NUMBER
#undef OPTIONAL
#undef FLAG
#undef TEXTS
#undef PAIRS
#undef LIST
#undef FAMILY
#undef UNSTORED
