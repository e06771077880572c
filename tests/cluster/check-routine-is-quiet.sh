#!/bin/bash
# Routine work sends no mail. A crashed VM and a power cut of both hosts do.
# shellcheck source=tests/cluster/rig.sh disable=SC2317
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/mail.sh
. "$rig/lib/mail.sh"

is_updated() { [ -e $R/alpha/root/updated ] && [ -e $R/beta/root/updated ] && runs_only db alpha && runs_only web alpha; }

crash() { # VM HOST
	local id
	id=$(on "$2" xl list | awk -v name="$1" '$1 == name { print $2 }')
	echo "Domain $id has shut down, reason code 3 0x3" >"$R/$2/root/var/log/xen/xl-$1.log"
	must on "$2" xl destroy "$id"
}

conf_more='alarms = { host_cpu = 0; };'
boot alpha beta
vm web alpha
enable_ha
use_mail
vm db alpha thin
protect db

for command in 'stop db' 'start db' 'reboot web' 'migrate db --to beta' 'migrate db --to alpha' \
    'maintenance alpha on' 'maintenance alpha off'; do
	# shellcheck disable=SC2086
	must deck $command --yes
done
must wait_slowly 200 is_calm
must deck update --run 'touch /updated' --yes
must wait_for 900 is_updated
must wait_slowly 300 is_calm
expect_mails 0 'routine work'

say 'a crash'
crash web alpha
wait_for 120 mailed '^Next: xendeck start web' || fail 'no mail reports the crash'
must deck start web --yes
wait_for 120 mailed '^web restarted' || fail 'no mail reports the restart'
must wait_slowly 100 is_calm
expect_mails 2 crash

say 'a power cut'
power_off alpha
power_off beta
power_on alpha
power_on beta
wait_for 600 mailed 'The incident is over' || fail 'no all-clear'
mailed '^All hosts went down' || fail 'no mail reports the power cut'
must wait_slowly 200 is_calm
expect_mails 2 'power cut'
finish
