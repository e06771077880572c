#!/bin/bash
# A host with a replicated VM gets a plain reboot, and its self-test takes 7 minutes. It must
# keep its power, and the VM its last writes. A mail explains the wait, and its command works.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/mail.sh
. "$rig/lib/mail.sh"

reboot_beta() {
	say 'beta reboots'
	on beta systemctl reboot
	must wait_for 200 not runs db
	wait_for 240 mailed 'Stand by: db waits for beta, which may be booting' || fail 'no mail explains the wait'
	mailed 'run: xendeck failover beta$' || fail 'no mail has the command'
	mailed 'db loses its writes after [0-9]' || fail 'no mail has the loss'
}

post_s=420
boot alpha beta
vm db beta thin
enable_ha
protect db
use_mail
head -c 64K /dev/urandom | dd of=$R/beta/vg0/db conv=notrunc status=none
must cp $R/beta/vg0/db $R/db.expected

reboot_beta
pause=5 must wait_for 700 runs db
nobody_fenced || unsafe "beta has lost its power during its self-test: $(<$R/fences)"
cmp $R/db.expected "$R/$(hosts_of db)/vg0/db" || unsafe 'db runs without its last writes'
! mailed 'Act now' || fail 'a reboot wakes the operator'
must wait_slowly 300 is_armed
wait_for 200 mailed 'incident is over' || fail 'no all-clear'
expect_mails 5 'a slow boot'

say 'this time, guard sees db shut down, and the operator does not wait'
must on beta systemd-run --unit=slow-stop --remain-after-exit -p Before=xendomains.service \
    -p 'After=ssh.service systemd-user-sessions.service' -p 'ExecStop=/bin/sleep 20' true
reboot_beta
deck status
must deck failover beta --yes
wait_for 200 runs_only db alpha || fail 'db does not fail over'
is_on beta && unsafe 'db has started while beta has power'
expect_mails 4 'a failover during a boot'
finish
