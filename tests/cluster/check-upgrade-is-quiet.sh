#!/bin/bash
# 0.5.0 sets a pair up as its README says, with mail and a server. Some of the VMs
# cannot be backed up. One ha enable must upgrade it, restart no VM, send no mail for each VM
# or store, and prune nothing that the old version kept. The old replicas and stores must go
# on. The pair must then fail over, and rewind to a backup from before the upgrade.
# long
# shellcheck source=tests/cluster/rig.sh disable=SC2317
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/release.sh
. "$rig/lib/release.sh"
# shellcheck source=tests/cluster/lib/mail.sh
. "$rig/lib/mail.sh"
# shellcheck source=tests/cluster/lib/old_backups.sh
. "$rig/lib/old_backups.sh"

vms=(db web mail dns1 dns2 dns3)

are_protected() { [ "$(deck protection | grep -cE '^(db|web|mail) +yes')" = 3 ]; }
all_run_on_beta() { [ "$(vms_of beta | wc -l)" = ${#vms[@]} ]; }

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
add_vault
must deck protect --all --store on-alpha,on-beta,vault --yes
back_up_with_old_version db
must cp $R/alpha/vg0/db $R/db.first
prune_with_old_version db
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
prunes_no_more db
must dd if=/dev/urandom of=$R/alpha/vg0/db bs=64K count=1 conv=notrunc status=none
must cp $R/alpha/vg0/db $R/db.expected
deck_when_free replicate db --yes
stores_go_on db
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
for store in on-beta vault; do
	deck_when_free rewind db --to "$(<$R/old.$store)" --store $store --yes
	cmp $R/db.first $R/beta/vg0/db || unsafe "db lacks the data that $store had before the upgrade"
	runs_only db beta || fail 'db does not run after its rewind'
	deck_when_free rewind db --undo --yes
	cmp $R/db.expected $R/beta/vg0/db || unsafe 'the undo has not brought the later data back'
done
finish
