#!/bin/bash
# A host's root disk fills up, and a log keeps growing there. An alarm must name
# the disk, and the VMs must still fail over to it, one of them from its replica.
# First that host is the standby, and then it runs guard.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

fill() { on beta sh -c 'cat /dev/zero >>/var/log/big' 2>/dev/null; }
lists_disk() { deck alarms | grep 'beta: disk /:'; }
has_whole_reserve() { on beta test -e /.xendeck-reserve/511; }

spend_reserve() {
	fill
	on beta grep -q '^disk-full' /run/xendeck-reserve/facts
}

lose_alpha() {
	say 'power cut'
	power_off alpha
	must wait_for 300 runs_only web beta
	must wait_for 300 runs_only "$1" beta
	say 'failed over'
	cmp "$R/$1.expected" "$R/beta/vg0/$1" || unsafe "$1 has lost data"
}

boot alpha beta
vm web alpha
vm db alpha thin
must cp $R/alpha/vg0/db $R/db.expected
enable_ha
protect db
must has_guard alpha
must has_whole_reserve
must on beta systemd-run sh -c 'while sleep 1; do head -c 50K /dev/zero >>/var/log/big; done 2>/dev/null'

say 'the disk of the standby is full'
fill
wait_for 120 alarmed 'disk /: full' || fail 'no alarm names the full disk'
wait_slowly 60 is_armed || fail 'HA is not armed despite the reserve'
lose_alpha db
lists_disk || fail 'the alarm has not lasted'

say 'there is space again'
on beta rm /var/log/big
wait_for 60 has_whole_reserve || fail 'the reserve has not come back'
must deck fence alpha on --yes
must wait_slowly 400 is_armed
wait_slowly 120 not lists_disk || fail 'the alarm has not ended'
must has_guard beta
vm mail alpha thin
must cp $R/alpha/vg0/mail $R/mail.expected
protect mail

say "the disk of guard's host is full, and its writer takes all that is freed"
: >$R/xen/alarms
must wait_for 120 spend_reserve
fill
wait_for 120 alarmed 'disk /: full' || fail 'no alarm names the full disk'
wait_slowly 120 status_says 'disk / of beta is full' || fail 'the status does not name the disk'
! is_armed || fail 'HA is armed with a spent reserve'
lose_alpha mail
finish
