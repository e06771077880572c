#!/bin/bash
# Both hosts lose power and return; later one reboots. With autostart = "yes",
# the VMs must return each time.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

vms_are_back() { runs mail && runs_only db alpha; }

conf_more='vms = ( { match = "*"; autostart = "yes"; } );'
boot alpha beta
vm mail beta
vm db alpha thin
enable_ha
protect db

say 'power cut for 10 s'
power_off alpha
power_off beta
sleep 10
power_on beta
power_on alpha
must wait_for 400 vms_are_back
must wait_slowly 300 is_armed

say 'alpha reboots'
on alpha systemctl reboot
must wait_for 200 not runs db
wait_for 400 vms_are_back || fail 'VMs stay down after the reboot'
finish
