#!/bin/bash
# After a power cut during a hold, one host stays away. Guard must wait while that
# has power, and start without an operator once its BMC shows that it is off.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

cluster_more='boot_grace = "30 s";'
boot alpha beta
vm web alpha
enable_ha
must deck ha hold
must knows_hold beta

cable down alpha
power_off beta
power_off alpha
power_on alpha
power_on beta
sleep 70 # twice what a host that is off would get
! find_guard || fail 'guard runs, but the absent host has power'

power_off alpha
wait_for 200 has_guard beta || fail 'no guard'
nobody_fenced || unsafe 'a device was switched during the hold'
must deck ha resume
wait_for 300 runs_only web beta || fail 'web stays down'
finish
