#!/bin/bash
# During a hold, guard's host freezes with its power on. Nothing may be fenced
# until guard resume; after that the VM must fail over.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

knows_hold() { # HOST
	[ "$(count_rows "$1" "ready WHERE alarm GLOB '*hold*' AND until_ms")" -gt 0 ]
}

boot alpha beta
vm web alpha
enable_ha
must has_guard alpha
must deck guard hold
must wait_for 120 knows_hold beta

cable down alpha
must freeze alpha
sleep 150 # more than twice the time of a failover
nobody_fenced || unsafe 'a host was fenced during the hold'
runs_only web alpha || fail 'web started during the hold'

must deck guard resume
wait_for 300 runs web beta || fail 'no failover'
! is_on alpha || fail 'alpha still has power'
finish
