#!/bin/bash
# Both hosts lose power and return. What ran must run again, and nothing else.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/blackout.sh
. "$rig/lib/blackout.sh"

set_up_pair

say 'power cut for 10 s; alpha takes 20 s more'
power_off alpha
power_off beta
sleep 10
power_on beta
sleep 20
power_on alpha
expect_recovery
finish
