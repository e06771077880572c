#!/bin/bash
# Of three hosts, guard's is cut off: the others must fence it and start its VM.
# Then one of the two reboots: when it is back, guard must run again.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

has_moved() { runs_only web beta || runs_only web gamma; }
sees_gamma() { on beta crm_node -p | grep -w gamma; }

boot alpha beta gamma
vm web alpha
enable_ha

cable down alpha
wait_for 300 has_moved || fail 'no failover'
! is_on alpha || fail 'alpha has power'

on gamma systemctl reboot
must wait_for 100 not sees_gamma
sleep 15 # for beta to stop guard, as it has no quorum
must wait_for 150 sees_gamma
wait_for 90 find_guard || fail 'two of three hosts run, but no guard'
is_on beta && is_on gamma || unsafe 'a healthy host was fenced'

cable up alpha
must deck fence alpha on --yes
wait_slowly 400 is_armed || fail 'HA is not armed after alpha has returned'
finish
