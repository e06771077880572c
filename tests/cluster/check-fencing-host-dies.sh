#!/bin/bash
# Of three hosts, guard's fails. The host that Pacemaker has asked to fence it loses its power
# meanwhile, and returns. The fence must be repeated, so that a new guard restarts the VM.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

has_moved() { runs_only web "$leader" || runs_only web "$fencing"; }

boot alpha beta gamma
enable_ha
leader=$(on alpha crmadmin -D -q)
# A guard that survived would prove the power cut by itself.
if [ "$guard" = "$leader" ]; then
	must on "$peer" xendeck ha-node take-guard
	must wait_for 200 has_guard "$peer"
	guard=$peer
fi
lost=$guard
fencing=$(printf '%s\n' alpha beta gamma | grep -vx -e "$leader" -e "$lost")
vm web "$lost"
wait_slowly 400 is_armed || fail 'HA is not armed'

# Pacemaker's leader must hand the fence on.
must on "$leader" crm_resource --ban -r xd-.power -N "$leader"
touch "$R/$lost/bmc-waits"
cable down "$lost"
must wait_for 200 grep "$fencing switches $lost off" $R/fences
freeze "$fencing" # its agent must not end first
must on "$leader" crm_resource --clear -r xd-.power
power_off "$fencing"
power_off "$lost" # or the other two would get no quorum
rm "$R/$lost/bmc-waits"
sleep 15
power_on "$fencing"

wait_for 300 has_moved || fail 'no failover'
is_on "$leader" && is_on "$fencing" || unsafe 'a healthy host was fenced'
must on "$leader" journalctl -t xendeck-fence -g 'Pacemaker will ask again'
finish
