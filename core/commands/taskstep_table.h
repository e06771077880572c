/* The table of steps. Whoever includes it defines these:
 *
 *   STEP(ID, FUNCTION, NAME, REQUIRED KEYS, TRAITS...)
 *   SESSION_STEP(ID, NAME, REQUIRED KEYS, TRAITS...), which update_steps.c runs
 *
 * The journal stores the names, so they never change. The traits are members
 * of struct taskstep. */

STEP(LIST, listing_step, "list", "", .read_only = true)

STEP(PREPARE, image_step_prepare, "prepare", "token file kind", .slow = true,
    .here = true, .reports = true)
STEP(CREATE, volumes_step_create, "create", "token host path thin",
    .slow = true)
STEP(COPY, volumes_step_copy, "copy", "token host path", .slow = true)
STEP(CLONE, volumes_step_clone, "clone", "host path from_path", .slow = true)
STEP(KEEP, volumes_step_keep, "keep", "host path to")
STEP(PATCH, patch_step, "patch", "token host path file template",
    .tool = "dd ...; cksum")
STEP(IDENTITY, identity_step, "identity", "token host path", .reports = true)
STEP(SNAPSHOT_CHECK, snapshots_check, "snapshot_check", "host")
STEP(RENAME, volumes_step_rename, "rename", "token host path to", .minor = true,
    .places_disk = true, .replaces_disk = true)
STEP(REMOVE, volumes_step_remove, "remove", "host path", .minor = true)
STEP(RESIZE, volumes_step_resize, "resize", "host path kb")
STEP(SNAPSHOT, volumes_step_snapshot, "snapshot", "host path to")
STEP(ROLLBACK, volumes_step_rollback, "rollback", "host path snapshot",
    .replaces_disk = true)
STEP(DEVICE_CHECK, overwrite_step_check, "device_check", "host path",
    .minor = true)
STEP(OVERWRITE, overwrite_step, "overwrite", "token host path vdev",
    .slow = true, .replaces_disk = true)
STEP(DISCARD_NEW, newdisk_step_discard, "discard_new",
    "host path scratch_path defined_on definition", .retried = true)

STEP(TEMPLATE_BUILD, templates_step_build, "template_build", "token",
    .slow = true, .here = true, .reports = true, .edits_templates = true)
STEP(TEMPLATE_PUBLISH, templates_step_publish, "template_publish", "token name",
    .here = true)
STEP(TEMPLATE_DELETE, templates_step_delete, "template_delete", "name",
    .here = true, .edits_templates = true)
STEP(TEMPLATE_SHARE, image_sync_step_share, "template_share", "peer",
    .slow = true, .here = true, .reports = true, .minor = true)
STEP(ISO_FETCH, isos_step_fetch, "iso_fetch", "token source", .slow = true,
    .here = true)
STEP(ISO_COPY, isos_step_copy, "iso_copy", "token host path", .slow = true)
STEP(ISO_DELETE, isos_step_delete, "iso_delete", "host path")
STEP(PCI, passthrough_step, "pci", "host device change")

STEP(CHECK_STORES, backups_step_check, "check_stores", "vm checked_store",
    .slow = true, .here = true, .opens_store = true)
STEP(OPEN, backups_step_open, "open", "token vm def_host def", .slow = true,
    .here = true, .opens_store = true)
STEP(SNAPSHOT_VM, snapshots_step_take, "snapshot_vm", "token host snap_of snap",
    .slow = true)
STEP(STORE, backups_step_store, "store", "token host vm vdev path origin",
    .slow = true, .tool = "borg create ...")
STEP(COMMIT, backups_step_commit, "commit", "token vm", .here = true,
    .minor = true, .tool = "borg create ...")
STEP(VERIFY, backups_step_verify, "verify", "vm", .slow = true, .here = true,
    .reports = true, .opens_store = true, .tool = "borg check ...")
STEP(REPAIR_BACKUPS, backups_step_repair, "repair_backups", "vm", .slow = true,
    .here = true, .minor = true, .opens_store = true,
    .tool = "borg check --repair ...")
STEP(MISSING, backups_step_missing, "missing", "vm", .here = true,
    .reports = true, .opens_store = true, .tool = "borg list ...")
STEP(GAPS, backups_step_gaps, "gaps", "vm backup vdev", .here = true,
    .reports = true, .opens_store = true,
    .tool = "borg check --archives-only ...")
STEP(VERIFY_DISK, backups_step_verify_disk, "verify_disk",
    "token vm backup vdev", .slow = true, .here = true, .minor = true,
    .opens_store = true, .tool = "borg extract --stdout ...")
STEP(PRUNE, backups_step_prune, "prune", "vm keep", .slow = true, .here = true,
    .opens_store = true, .tool = "borg delete ...")
STEP(FORGET, backups_step_forget, "forget", "vm backup", .here = true,
    .opens_store = true, .tool = "borg delete ...")
STEP(EXTRACT, backups_step_extract, "extract", "token vm backup vdev file",
    .slow = true, .here = true, .opens_store = true,
    .tool = "borg extract --stdout ...")
STEP(RESTORE_BOOT, backups_step_restore_boot, "restore_boot",
    "token host path vm backup vdev", .slow = true,
    .tool = "borg extract --stdout ...")
STEP(GET_FILES, backups_step_get, "get_files", "vm backup to stage",
    .slow = true, .here = true, .reports = true, .opens_store = true,
    .tool = "borg mount ...")
STEP(KEY, backups_step_key, "key", "vm file", .here = true, .opens_store = true,
    .tool = "borg key export ...")
STEP(BOOT, restoretest_step_boot, "boot", "host test_vm text seconds",
    .slow = true, .tool = "xl create ...")
STEP(TEST_BEGIN, restoretest_step_begin, "test_begin", "token host test_vm",
    .retried = true)
STEP(TEST_END, restoretest_step_end, "test_end", "host test_vm",
    .retried = true, .urgent = true, .tool = "xl destroy ...")
STEP(PIN, backups_step_pin, "pin", "vm backup", .here = true,
    .opens_store = true)
STEP(CATALOG, catalog_step_record, "catalog", "cluster vm", .here = true,
    .urgent = true, .minor = true, .tool = "borg create ...")
STEP(GET_SETTINGS, catalog_step_get_settings, "get_settings", "cluster file",
    .here = true, .tool = "borg extract --stdout ...")

STEP(PRECOPY, movecopy_step_precopy, "precopy", "token source target mirror",
    .slow = true)
STEP(CATCH_UP, movecopy_step_catch_up, "catch_up", "token source target mirror",
    .slow = true)
STEP(SWITCH, handover_step_switch, "switch", "token source target mirror",
    .slow = true, .places_disk = true, .replaces_disk = true, .raises = true)
STEP(SWITCH_BACK, handover_step_switch_back, "switch_back",
    "token source target mirror", .urgent = true, .places_disk = true,
    .raises = true)
STEP(MIGRATE, livemove_step, "migrate", "token source target mirror",
    .slow = true, .raises = true)
STEP(REPLICATE, replica_step_round, "replicate",
    "token source target vm disk disk_name disk_room record", .slow = true,
    .round = true)
STEP(PROMOTE, replica_step_promote, "promote", "host vm", .slow = true,
    .urgent = true, .raises = true)
STEP(DEMOTE, replica_step_demote, "demote", "host vm", .urgent = true)
STEP(REPLICA_DROP, replica_step_drop, "replica_drop", "host")
STEP(MIRROR_PREPARE, mirrorswitch_step_prepare, "mirror_prepare",
    "token source target vm side")
STEP(MIRROR_SWITCH, mirrorswitch_step, "mirror_switch",
    "token source target vm side def_text def_path twin_def", .urgent = true,
    .places_disk = true)
STEP(MIRROR_END, mirrorend_step, "mirror_end",
    "token source vm side def_text def_path", .urgent = true,
    .places_disk = true, .raises = true)
STEP(MIRROR_DROP, mirrorend_step_drop, "mirror_drop", "source target vm")
STEP(COPY_CLAIM, record_step_claim, "copy_claim", "host about", .urgent = true,
    .raises = true)
STEP(COPY_OUTDATE, record_step_outdate, "copy_outdate", "host about successor")
STEP(COPY_UPDATE, record_step_update, "copy_update", "host about new_name",
    .urgent = true)
STEP(COPY_VOLUME, record_step_volume, "copy_volume", "host about path",
    .minor = true)
STEP(COPY_RETIRE, record_step_retire, "copy_retire", "host about")
STEP(COPY_SETTLE, recovery_step_arrival, "copy_settle", "host about")

STEP(MIRROR_RETURN, mirrormend_step_side, "mirror_return", "host vm path",
    .urgent = true, .tool = "drbdadm up|attach|connect ...")
STEP(MIRROR_FILL, mirrormend_step_fill, "mirror_fill",
    "host vm path source pool", .slow = true)
STEP(MIRROR_DEFINE, mirrormend_step_define, "mirror_define", "source target vm")
STEP(MIRROR_VERIFY, mirrorverify_step, "mirror_verify", "host peer vm disk",
    .slow = true, .urgent = true, .tool = "drbdsetup verify ...")
STEP(MIRROR_FORCE, mirrorchoose_step_force, "mirror_force", "host vm disk",
    .urgent = true, .tool = "drbdadm primary --force ...")
STEP(MIRROR_DISCARD, mirrorchoose_step_discard, "mirror_discard",
    "host peer vm disk", .slow = true, .urgent = true,
    .tool = "drbdadm connect --discard-my-data ...")

STEP(UPDATE_MARK, hostupdate_step_mark, "update_mark", "host")
STEP(UPDATE_FETCH, hostupdate_step_fetch, "update_fetch", "host", .slow = true)
SESSION_STEP(UPDATE_EMPTY, "update_empty", "host", .slow = true)
STEP(UPDATE_RUN, hostupdate_step_run, "update_run", "host", .slow = true)
STEP(UPDATE_REBOOT, hostupdate_step_reboot, "update_reboot", "host",
    .slow = true, .reboots = true)
SESSION_STEP(UPDATE_CHECK, "update_check", "host", .slow = true)
SESSION_STEP(UPDATE_RETURN, "update_return", "host", .slow = true)
SESSION_STEP(UPDATE_REPORT, "update_report", "host")
STEP(FENCE_VERIFY, verification_step, "fence_verify", "host", .slow = true,
    .attended = true, .reboots = true)
STEP(FENCE_RESTORE, verification_step_restore, "fence_restore", "token peer",
    .retried = true, .urgent = true)
STEP(HOST_SETUP, serversetup_step, "host_setup", "host part", .slow = true,
    .attended = true)
STEP(VLAN_SETUP, vlansetup_step, "vlan_setup", "host")
STEP(HOST_TRUST, peering_step_trust, "host_trust", "host peer", .slow = true,
    .attended = true)
STEP(HOST_REVOKE, peering_step_revoke, "host_revoke", "host peer")
STEP(HA_SETUP, hasetup_step, "ha_setup", "host part", .slow = true,
    .attended = true)
STEP(AWAIT_COPY, state_sync_step_await, "await_copy", "host", .urgent = true,
    .minor = true, .attended = true)
STEP(INSTALL, hasetup_step_install, "install", "host packages", .slow = true,
    .tool = "apt-get install ...")
STEP(UPDATE_HAND_OVER, hasetup_step_hand_over, "update_hand_over", "host peer",
    .reboots = true)

STEP(NOTIFY_HOST, notifytest_step_host, "notify_host", "host", .urgent = true,
    .attended = true)
STEP(NOTIFY_HERE, notifytest_step_here, "notify_here", "", .urgent = true,
    .here = true, .attended = true)

STEP(RESUME, snapshots_step_resume, "resume", "", .read_only = true)
STEP(SETTLE, recovery_step_settle, "settle", "", .retried = true,
    .read_only = true)
STEP(CLEAN, recovery_step_clean, "clean", "", .retried = true,
    .read_only = true)

#undef STEP
#undef SESSION_STEP
