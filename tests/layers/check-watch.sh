#!/bin/bash
# The wall screen has no way to act: what is linked into xendeck-watch is on
# this list, file by file as the linker tells it, and nothing has a name that
# the parts which act, take keys or store anything have. A new file here wants a
# good reason.
set -u
cd "$(dirname "$0")/../.." || exit 1
prog=${XENDECK_BUILD:?}/xendeck-watch
bad=0

allowed="
words alarm alarm_gaps alarm_judge alarm_keep alarm_text alarm_use silence answer arena buf conf conf_check
conf_errors confinherit conf_groups conf_names conf_print conf_rules conf_schema globs reach cpuset defread defs deftext err event history mem model model_away model_defs
model_host model_log model_rate model_state model_twin model_vm moments obs pollset prng query
query_field query_parse query_regex query_term ready suggest textfind themes units utf8 uuid
vmindex xlcfg xltime crash xllog_sh nameindex conf_find inventory_index mentions
remedy remedy_table remedy_choose verdict verdict_backup verdict_failover gap gap_table phrase poolfault hostfault
dryrun autostart_fault snapshottie inventory inventory_mirror sourceinfo backupname
alarm_cause checklist doc fates graph incident incident_follow incident_text meter poolfill simpair_past tile wall_headline wall_graphs scales
fleet fleet_model gather model_oath move_window prospect room suppose survive window
outlook detour packing reorg reorg_check reorg_check_end reorg_check_group reorg_check_room
reorg_check_time reorg_cost reorg_hold reorg_left reorg_schedule reorg_whom route search seats
seats_rules settle settle_room spread
alarm_services conf_schema_monitor services span historydb historypipe historyin simchecks
bytes oath conf_storage notice conf_fence defname diskspec needs needs_sh xlaccept hostneeds hostsetup hostsetup_sh
crmrules crmxml defdiff health health_sh library libvirt pacemaker drbdside replicaduty replication serverobs
diskid hostshare unread sharemounts_sh bridge devreach fleet_devices defpending xlpatch xledit
poolkind copyindex copyrecord current lineage model_stranded lost model_lost cksum cksum_fold confdoc conftoken confmanual protection
backupstate hourly storegrowth storestate weburl confstore confnet conf_networks hostbound pcispec vdev vifspec restoretest_vm
cutmove unfinished_read stepcodec stepfields driverdom fallback placerule startorder
debt debtindex alone mirror mirror_side mirrorfault thinhealth
lastknown noticekind wanted poolforecast stats timeline timelines statsread statsread_sql simstats simstory wall_hour
hostoff hoststate bootentry outcome space vmgaps xlwords
alarm_difference alarm_hold difference difference_state vmrule
alarm_surge removal asidename defidentity ranges surge surgestate utc
alarm_table blocker controller former surge_record windows healthitem pausestate remedy_ha slowboot
load load_sum load_window obsload slow uptime confkey store_use

agentexit agentobs beside clock confread confscan conftext confvalue hostcpus journal_db_read journal_follow link local monitors openssh
opensshfault proc quote remote resolve resolvechild scan shellbuild shelldefs shellfacts
shellfollow shellobs shellpace shellrun shellscript shellslow shelltools spawn ssh
sshagent sshargs sshask sshauth sshchan sshcipher sshhonour sshhost sshkey sshlink sshmemo sshoptions
sysparse tcp wire wire_apply wire_dec wire_defget wire_fields wire_json xentop xljson xlparse
xltopo xsparse argvcopy logins testenv
counters devfacts lines loadmeter loadrows_network loadrows_storage shellload stack wire_load xlsched

sim simdemo simfault simgen simlink simload simmake simmig simobs simop simpair simtext simtimer
simpool simsample simsetup simstate simvm simworld simxen

big canvas clip foresight ground input line loop output pace signals style term text tty wall wall_head
wall_journal wall_look
wall_tile wall_vms
watch_main wiring_observe
"

[ -s "$prog.map" ] || { echo "the linker left no map: $prog.map"; exit 1; }
linked=$(sed -n 's/^LOAD .*\/watch_main\.o$/watch_main/p
    s/^[^ ]*\/\(core\|backends\|tui\)\.a(\([a-z0-9_]*\)\.o).*/\2/p' \
    "$prog.map" | sort -u)
for want in model remote term wall watch_main; do
	grep -qx "$want" <<< "$linked" ||
	    { echo "the map is not understood: no $want in it"; exit 1; }
done
for o in $linked; do
	grep -qw -- "$o" <<< "$allowed" ||
	    { echo "xendeck-watch links $o.o, which is not on the list"; bad=1; }
done
# The map has no folders, and a command may have the name of a file on the list.
if hits=$(sed -n 's/^[^ ]*\/tui\.a(\([a-z0-9_]*\)\.o).*/\1.c/p' "$prog.map" |
    grep -xF -f <(find tui/call tui/cmd tui/guard -name '*.c' -printf '%f\n')); then
	printf 'xendeck-watch links a command:\n%s\n' "$hits"
	bad=1
fi

symbols=$(nm -g --defined-only "$prog" | awk '{ print $3 }')
grep -qx main <<< "$symbols" || { echo "nm tells no symbols"; exit 1; }
# The console and its keys, verbs, storing of keys and recordings, questions to
# hosts; and whatever will build, plan, carry out or note down actions. Of the journal it
# has what reads, name by name, and no statement that writes.
reads='journal_(default_path|path_of|follow_new|db_(close|fail|fail_by|get_maintenance|get_ready|number|open_quiet|open_read|prepare|step|text|version))'
writes='(INTO|UPDATE|FROM|TABLE) (ready|maintenance|heard|job|step) (SELECT|SET|VALUES|WHERE until_ms <|\()|PRAGMA journal_mode|(INTO|UPDATE|DELETE FROM|TABLE) xendeck_'
if hits=$(grep -vxE "$reads" <<< "$symbols" | grep -E '^(console_|app_|cmd_|keymap|lineedit_|menu_|verb|session_|key_(fetch|store)|trust_|recorder_|wiring_(control|ask)|request_|command_(build|text)|safety_|jobs?_|journal_|action_|run_|runner_|plan_|step_|fence_|guard_|work_)')
then
	printf 'xendeck-watch has what it must not have:\n%s\n' "$hits"
	bad=1
fi
if hits=$(grep -aoE "$writes" "$prog"); then
	printf 'xendeck-watch can write into a journal:\n%s\n' "$hits"
	bad=1
fi
# And the check is one that can fail.
grep -qaE "$writes" "$XENDECK_BUILD/xendeck" ||
    { echo "xendeck writes no journal: has it other statements?"; bad=1; }
nm -g --defined-only "$XENDECK_BUILD/xendeck" | grep -q ' console_run$' ||
    { echo "console_run is not even in xendeck: has it another name?"; bad=1; }
exit $bad
