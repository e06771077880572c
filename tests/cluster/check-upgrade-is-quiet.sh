#!/bin/bash
# 0.5.0 sets a pair up as its README says, with mail. Some of the VMs
# cannot be backed up. One ha enable must upgrade it, restart no VM, send no mail for each VM
# or store, and prune nothing that the old version kept. The old replicas and stores must go
# on. The pair must then fail over, and rewind to a backup from before the upgrade.
# shellcheck source=tests/cluster/rig.sh disable=SC2317
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/release.sh
. "$rig/lib/release.sh"
# shellcheck source=tests/cluster/lib/mail.sh
. "$rig/lib/mail.sh"

vms=(db web mail dns1 dns2 dns3)

are_protected() { [ "$(deck protection | grep -cE '^(db|web|mail) +yes')" = 3 ]; }
all_run_on_beta() { [ "$(vms_of beta | wc -l)" = ${#vms[@]} ]; }
backups_of() { deck backup list "$1" --store on-beta | grep -oE '[0-9]{8}T[0-9]{6}Z'; } # VM

find_release fad48a74
conf_more='alarms = { host_cpu = 0; };'
RIG_PROGRAM=$released boot alpha beta
for host in alpha beta; do echo $((8 * 1024 * 1024)) >$R/xen/$host/pool-kb; done
vm db alpha thin
vm web alpha thin
vm mail beta thin
for name in dns1 dns2 dns3; do vm $name alpha; done
enable_ha
use_mail
must deck protect --all --yes
pause=20 must wait_for 900 are_protected
old_backup=$(backups_of db)
must cp $R/alpha/vg0/db $R/db.first
must on beta env BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes BORG_BASE_DIR=/tmp/age \
    python3 - /srv/xendeck-backups/store/c/db 45 <"$project/tests/bench/age.py"
pause=20 must wait_for 400 deck backup prune db --yes
backups_of db | sort >$R/kept
[ "$(wc -l <$R/kept)" -gt 10 ] || fail 'the old version has kept no old backups'
[ "$(wc -l <$R/kept)" -lt 30 ] || fail 'the old version has not pruned'
say "the old version has sent $(count_mails) mails"
rm -f "$inbox"/*

say upgrade
install_new_xendeck
must deck ha enable --yes
must find_guard
must wait_slowly 200 on "$guard" sh -c \
    "test /usr/local/bin/xendeck -ef /proc/\$(systemctl show -P MainPID xendeck-ha-guard)/exe"
for host in alpha beta; do
	[ "$(on $host xendeck --version)" = "$(on laptop xendeck --version)" ] || fail "$host has the old program"
done
must wait_slowly 200 is_armed
pause=20 must wait_for 400 are_protected
pause=20 must wait_for 400 deck backup prune db --yes
backups_of db | sort >$R/left
# For each new backup, the old version would have pruned one too.
[ "$(comm -23 $R/kept $R/left | wc -l)" -le "$(comm -13 $R/kept $R/left | wc -l)" ] ||
    unsafe "it prunes more than the old version: $(diff $R/kept $R/left)"
must dd if=/dev/urandom of=$R/alpha/vg0/db bs=64K count=1 conv=notrunc status=none
must cp $R/alpha/vg0/db $R/db.expected
pause=20 must wait_for 400 deck replicate db --yes
pause=20 must wait_for 400 deck backup verify db --store on-beta
pause=20 must wait_for 400 deck backup create db
backups_of db | grep -x "$old_backup" || unsafe 'the backup from before the upgrade has gone'
sleep 300 # new alarms wait for their delay, and for each other
deck status
expect_mails 1 upgrade
for name in "${vms[@]}"; do
	[ "$(starts_of "$name")" = 1 ] || fail "the upgrade has restarted $name"
done
nobody_fenced || unsafe 'a host was fenced'

say failover
power_off alpha
wait_for 400 all_run_on_beta || fail 'no failover'
cmp $R/db.expected $R/beta/vg0/db || unsafe 'db has other data'
wait_for 200 mailed 'restarted' || fail 'no mail reports the failover'
expect_mails 2 failover

say rewind
pause=20 must wait_for 400 deck rewind db --to "$old_backup" --yes
cmp $R/db.first $R/beta/vg0/db || unsafe 'db lacks the data from before the upgrade'
runs_only db beta || fail 'db does not run after its rewind'
pause=20 must wait_for 400 deck rewind db --undo --yes
cmp $R/db.expected $R/beta/vg0/db || unsafe 'the undo has not brought the later data back'
finish
