#!/bin/bash
# Both hosts lose power and return. What ran must run again, and nothing else.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

vms_are_back() { runs web && runs mail && runs_only db alpha; }

boot alpha beta
vm web alpha
vm mail beta
vm old beta
vm db alpha thin
enable_ha
protect db
must deck shutdown old --yes

say 'power cut for 10 s; alpha takes 20 s more'
power_off alpha
power_off beta
sleep 10
power_on beta
sleep 20
power_on alpha
wait_for 300 vms_are_back || fail 'VMs stay down'
wait_slowly 200 is_armed || fail 'HA is not armed'
not runs old || fail 'a stopped VM runs'
nobody_fenced || fail 'a host was fenced'
finish
