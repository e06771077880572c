#!/bin/bash
# Of three hosts, one fails. The host that Pacemaker has asked to fence it loses its power
# meanwhile, and returns. The fence must be repeated, so that guard restarts the VM.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

runs_agent() { on "$1" pgrep -f '[h]a-node agent'; }
has_moved() { runs_only web "$leader" || runs_only web "$fencing"; }

boot alpha beta gamma
enable_ha
leader=$(on alpha crmadmin -D -q)
read -r lost fencing < <(printf '%s\n' alpha beta gamma | grep -vx "$leader" | xargs)
vm web "$lost"
wait_slowly 120 is_armed || fail 'HA is not armed'

# Pacemaker's leader must hand the fence on.
must on "$leader" crm_resource --ban -r xd-.power -N "$leader"
cable down "$lost"
must wait_for 120 runs_agent "$fencing"
must on "$leader" crm_resource --clear -r xd-.power
power_off "$fencing"
power_off "$lost" # or the other two would get no quorum
sleep 15
power_on "$fencing"

wait_for 300 has_moved || fail 'no failover'
is_on "$leader" && is_on "$fencing" || unsafe 'a healthy host was fenced'
must on "$leader" journalctl -t xendeck-fence -g 'Pacemaker will ask again'
finish
