#!/bin/bash
# The switch returns while each host is trying the other's BMC. Before Corosync has
# rejoined, it fails again. Both hosts must keep their power.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

both_try() { on alpha pgrep fence_rig && on beta pgrep fence_rig; }

links=1
boot alpha beta
vm web alpha
vm mail beta
enable_ha

for uptime in 3 75; do
	cable down alpha beta
	sleep 45
	must wait_for 400 both_try
	cable up alpha beta
	sleep $uptime
	must nobody_fenced
done
wait_slowly 200 is_armed || fail 'HA is not armed'
is_on alpha && is_on beta || fail 'a host is off'
finish
