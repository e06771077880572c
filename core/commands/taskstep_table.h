/* The table of steps. Whoever includes it defines these:
 *
 *   STEP(ID, FUNCTION, NAME, REQUIRED KEYS, HARM, TRAITS...)
 *   SESSION_STEP(ID, NAME, REQUIRED KEYS, HARM, TRAITS...)
 *
 * update_steps.c runs the latter. HARM is the enum risk, without RISK_, of what
 * the step does for good. NONE says that it can be undone, or touches only its
 * own temporary data, or a copy that it renews.
 *
 * The journal stores the names, so they never change. The traits are members
 * of struct taskstep. */

STEP(LIST, listing_step, "list", "", NONE, .read_only = true)

STEP(PREPARE, image_step_prepare, "prepare", "token file kind", NONE,
    .slow = true, .here = true, .reports = true)
STEP(CREATE, volumes_step_create, "create", "token host path thin", NONE,
    .slow = true)
STEP(COPY, volumes_step_copy, "copy", "token host path", NONE, .slow = true)
STEP(CLONE, volumes_step_clone, "clone", "host path from_path", NONE,
    .slow = true)
STEP(KEEP, volumes_step_keep, "keep", "host path to", NONE)
STEP(PATCH, patch_step, "patch", "token host path file template", NONE,
    .tool = "dd ...; cksum")
STEP(IDENTITY, identity_step, "identity", "token host path", NONE,
    .reports = true)
STEP(SNAPSHOT_CHECK, snapshots_check, "snapshot_check", "host", NONE)
STEP(RENAME, volumes_step_rename, "rename", "token host path to", NONE,
    .minor = true, .places_disk = true, .replaces_disk = true)
STEP(REMOVE, volumes_step_remove, "remove", "host path", LOSS, .minor = true)
STEP(RESIZE, volumes_step_resize, "resize", "host path kb", LOSS)
STEP(SNAPSHOT, volumes_step_snapshot, "snapshot", "host path to", NONE)
STEP(ROLLBACK, volumes_step_rollback, "rollback", "host path snapshot", LOSS,
    .replaces_disk = true)
STEP(DEVICE_CHECK, overwrite_step_check, "device_check", "host path", NONE,
    .minor = true)
STEP(OVERWRITE, overwrite_step, "overwrite", "token host path vdev", LOSS,
    .slow = true, .replaces_disk = true)
STEP(DISCARD_NEW, newdisk_step_discard, "discard_new",
    "host path scratch_path defined_on definition", NONE, .retried = true)

STEP(TEMPLATE_BUILD, templates_step_build, "template_build", "token", NONE,
    .slow = true, .here = true, .reports = true, .edits_templates = true)
STEP(TEMPLATE_PUBLISH, templates_step_publish, "template_publish", "token name",
    NONE, .here = true)
STEP(TEMPLATE_DELETE, templates_step_delete, "template_delete", "name", LOSS,
    .here = true, .edits_templates = true)
STEP(TEMPLATE_SHARE, image_sync_step_share, "template_share", "peer", NONE,
    .slow = true, .here = true, .reports = true, .minor = true)
STEP(ISO_FETCH, isos_step_fetch, "iso_fetch", "token source", NONE,
    .slow = true, .here = true)
STEP(ISO_COPY, isos_step_copy, "iso_copy", "token host path", NONE,
    .slow = true)
STEP(ISO_DELETE, isos_step_delete, "iso_delete", "host path", LOSS)
STEP(PCI, passthrough_step, "pci", "host device change", NONE)

STEP(CHECK_STORES, backups_step_check, "check_stores", "vm checked_store", NONE,
    .slow = true, .here = true, .opens_store = true)
STEP(OPEN, backups_step_open, "open", "token vm def_host def", NONE,
    .slow = true, .here = true, .opens_store = true)
STEP(SNAPSHOT_VM, snapshots_step_take, "snapshot_vm", "token host snap_of snap",
    NONE, .slow = true)
STEP(STORE, backups_step_store, "store", "token host vm vdev path origin", NONE,
    .slow = true, .tool = "borg create ...")
STEP(COMMIT, backups_step_commit, "commit", "token vm", NONE, .here = true,
    .minor = true, .tool = "borg create ...")
STEP(VERIFY, backups_step_verify, "verify", "vm", NONE, .slow = true,
    .here = true, .reports = true, .opens_store = true,
    .tool = "borg check ...")
STEP(REPAIR_BACKUPS, backups_step_repair, "repair_backups", "vm", LOSS,
    .slow = true, .here = true, .minor = true, .opens_store = true,
    .tool = "borg check --repair ...")
STEP(MISSING, backups_step_missing, "missing", "vm", NONE, .here = true,
    .reports = true, .opens_store = true, .tool = "borg list ...")
STEP(GAPS, backups_step_gaps, "gaps", "vm backup vdev", NONE, .here = true,
    .reports = true, .opens_store = true,
    .tool = "borg check --archives-only ...")
STEP(VERIFY_DISK, backups_step_verify_disk, "verify_disk",
    "token vm backup vdev", NONE, .slow = true, .here = true, .minor = true,
    .opens_store = true, .tool = "borg extract --stdout ...")
STEP(PRUNE, backups_step_prune, "prune", "vm", LOSS, .slow = true, .here = true,
    .opens_store = true, .tool = "borg delete ...")
STEP(FORGET, backups_step_forget, "forget", "vm backup", LOSS, .here = true,
    .opens_store = true, .tool = "borg delete ...")
STEP(EXTRACT, backups_step_extract, "extract", "token vm backup vdev file",
    NONE, .slow = true, .here = true, .opens_store = true,
    .tool = "borg extract --stdout ...")
STEP(RESTORE_BOOT, backups_step_restore_boot, "restore_boot",
    "token host path vm backup vdev", NONE, .slow = true,
    .tool = "borg extract --stdout ...")
STEP(GET_FILES, backups_step_get, "get_files", "vm backup to stage", NONE,
    .slow = true, .here = true, .reports = true, .opens_store = true,
    .tool = "borg mount ...")
STEP(KEY, backups_step_key, "key", "vm file", NONE, .here = true,
    .opens_store = true, .tool = "borg key export ...")
STEP(BOOT, restoretest_step_boot, "boot", "host test_vm text seconds", NONE,
    .slow = true, .tool = "xl create ...")
STEP(TEST_BEGIN, restoretest_step_begin, "test_begin", "token host test_vm",
    NONE, .retried = true)
STEP(TEST_END, restoretest_step_end, "test_end", "host test_vm", NONE,
    .retried = true, .urgent = true, .tool = "xl destroy ...")
STEP(PIN, backups_step_pin, "pin", "vm backup", NONE, .here = true,
    .opens_store = true)
STEP(CATALOG, catalog_step_record, "catalog", "cluster vm", NONE, .here = true,
    .urgent = true, .minor = true, .tool = "borg create ...")
STEP(NEW_PASSPHRASE, rekey_step_renew, "new_passphrase", "", NONE, .here = true)
STEP(REKEY, rekey_step_store, "rekey", "cluster", NONE, .slow = true,
    .here = true, .minor = true, .tool = "borg key change-passphrase ...")
STEP(GET_SETTINGS, catalog_step_get_settings, "get_settings", "cluster file",
    NONE, .here = true, .tool = "borg extract --stdout ...")

STEP(PRECOPY, movecopy_step_precopy, "precopy", "token source target mirror",
    NONE, .slow = true)
STEP(CATCH_UP, movecopy_step_catch_up, "catch_up", "token source target mirror",
    NONE, .slow = true)
STEP(SWITCH, handover_step_switch, "switch", "token source target mirror", NONE,
    .slow = true, .places_disk = true, .replaces_disk = true, .raises = true)
STEP(SWITCH_BACK, handover_step_switch_back, "switch_back",
    "token source target mirror", NONE, .urgent = true, .places_disk = true,
    .raises = true)
STEP(MIGRATE, livemove_step, "migrate", "token source target mirror", NONE,
    .slow = true, .raises = true)
STEP(REPLICATE, replica_step_round, "replicate",
    "token source target vm disk disk_name disk_room record", NONE,
    .slow = true, .round = true)
STEP(PROMOTE, replica_step_promote, "promote", "host vm", NONE, .slow = true,
    .urgent = true, .raises = true)
STEP(DEMOTE, replica_step_demote, "demote", "host vm", NONE, .urgent = true)
STEP(REPLICA_DROP, replica_step_drop, "replica_drop", "host", LOSS)
STEP(MIRROR_PREPARE, mirrorswitch_step_prepare, "mirror_prepare",
    "token source target vm side", NONE)
STEP(MIRROR_SWITCH, mirrorswitch_step, "mirror_switch",
    "token source target vm side def_text def_path twin_def", NONE,
    .urgent = true, .places_disk = true)
STEP(MIRROR_END, mirrorend_step, "mirror_end",
    "token source vm side def_text def_path", NONE, .urgent = true,
    .places_disk = true, .raises = true)
STEP(MIRROR_DROP, mirrorend_step_drop, "mirror_drop", "source target vm", NONE)
STEP(COPY_CLAIM, record_step_claim, "copy_claim", "host about", NONE,
    .urgent = true, .raises = true)
STEP(COPY_OUTDATE, record_step_outdate, "copy_outdate", "host about successor",
    NONE)
STEP(COPY_UPDATE, record_step_update, "copy_update", "host about new_name",
    NONE, .urgent = true)
STEP(COPY_VOLUME, record_step_volume, "copy_volume", "host about path", NONE,
    .minor = true)
STEP(COPY_REJECT, record_step_reject, "copy_reject", "token host about rewinds",
    NONE, .retried = true, .urgent = true, .minor = true)
STEP(COPY_RETIRE, record_step_retire, "copy_retire", "host about", NONE)
STEP(COPY_SETTLE, recovery_step_arrival, "copy_settle", "host about", NONE)

STEP(MIRROR_RETURN, mirrormend_step_side, "mirror_return", "host vm path", NONE,
    .urgent = true, .tool = "drbdadm up|attach|connect ...")
STEP(MIRROR_FILL, mirrormend_step_fill, "mirror_fill",
    "host vm path source pool", NONE, .slow = true)
STEP(MIRROR_DEFINE, mirrormend_step_define, "mirror_define", "source target vm",
    NONE)
STEP(MIRROR_VERIFY, mirrorverify_step, "mirror_verify", "host peer vm disk",
    NONE, .slow = true, .urgent = true, .tool = "drbdsetup verify ...")
STEP(MIRROR_FORCE, mirrorchoose_step_force, "mirror_force", "host vm disk",
    NONE, .urgent = true, .tool = "drbdadm primary --force ...")
STEP(MIRROR_DISCARD, mirrorchoose_step_discard, "mirror_discard",
    "host peer vm disk", NONE, .slow = true, .urgent = true,
    .tool = "drbdadm connect --discard-my-data ...")

STEP(UPDATE_MARK, hostupdate_step_mark, "update_mark", "host", NONE)
STEP(UPDATE_FETCH, hostupdate_step_fetch, "update_fetch", "host", NONE,
    .slow = true)
SESSION_STEP(UPDATE_EMPTY, "update_empty", "host", NONE, .slow = true)
STEP(UPDATE_RUN, hostupdate_step_run, "update_run", "host", NONE, .slow = true)
STEP(UPDATE_REBOOT, hostupdate_step_reboot, "update_reboot", "host", NONE,
    .slow = true, .reboots = true)
SESSION_STEP(UPDATE_CHECK, "update_check", "host", NONE, .slow = true)
SESSION_STEP(UPDATE_RETURN, "update_return", "host", NONE, .slow = true)
SESSION_STEP(UPDATE_REPORT, "update_report", "host", NONE)
STEP(FENCE_VERIFY, verification_step, "fence_verify", "host", UNVERIFIED,
    .slow = true, .attended = true, .reboots = true)
STEP(FENCE_RESTORE, verification_step_restore, "fence_restore", "token peer",
    NONE, .retried = true, .urgent = true)
STEP(HOST_SETUP, serversetup_step, "host_setup", "host part", NONE,
    .slow = true, .attended = true)
STEP(VLAN_SETUP, vlansetup_step, "vlan_setup", "host", NONE)
STEP(FILTER_SETUP, filtersetup_step, "filter_setup", "host path", NONE,
    .urgent = true)
STEP(HOST_TRUST, peering_step_trust, "host_trust", "host peer", NONE,
    .slow = true, .attended = true)
STEP(HOST_REVOKE, peering_step_revoke, "host_revoke", "host peer", NONE)
STEP(HA_SETUP, hasetup_step, "ha_setup", "host part", NONE, .slow = true,
    .attended = true)
STEP(AWAIT_COPY, state_sync_step_await, "await_copy", "host", NONE,
    .urgent = true, .minor = true, .attended = true)
STEP(INSTALL, hasetup_step_install, "install", "host packages", NONE,
    .slow = true, .tool = "apt-get install ...")
STEP(UPDATE_HAND_OVER, hasetup_step_hand_over, "update_hand_over", "host peer",
    NONE, .reboots = true)

STEP(NOTIFY_HOST, notifytest_step_host, "notify_host", "host", NONE,
    .urgent = true, .attended = true)
STEP(NOTIFY_HERE, notifytest_step_here, "notify_here", "", NONE, .urgent = true,
    .here = true, .attended = true)

STEP(RESUME, snapshots_step_resume, "resume", "", NONE, .read_only = true)
STEP(SETTLE, recovery_step_settle, "settle", "", NONE, .retried = true,
    .read_only = true)
STEP(CLEAN, recovery_step_clean, "clean", "", NONE, .retried = true,
    .read_only = true)

#undef STEP
#undef SESSION_STEP
