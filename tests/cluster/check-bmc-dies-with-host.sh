#!/bin/bash
# Guard's host loses power together with its BMC. An alarm must come, and the
# command that ha status names must start the VM and bring guard back.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

boot alpha beta
vm web alpha
enable_ha
must has_guard alpha

say 'power cut'
touch $R/alpha/bmc-dead
power_off alpha
wait_for 400 alarmed 'guard is not running' || fail 'no alarm'
wait_slowly 120 status_says 'failover alpha --confirm-down alpha' ||
    fail 'the status does not name the command'
! runs web || fail 'web started without a fence or a confirmation'

must deck failover alpha --confirm-down alpha --yes
wait_for 200 runs_only web beta || fail 'web stays down'
wait_for 300 has_guard beta || fail 'no guard'
finish
