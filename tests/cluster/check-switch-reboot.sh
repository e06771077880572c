#!/bin/bash
# The switch cuts hosts and BMCs alike for 80 s, or for each argument. No host may
# lose its power, and HA must be armed again. With IPMI=1, the agent is the real one.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

# shellcheck source=tests/cluster/lib/ipmi.sh
. "$rig/lib/ipmi.sh"

# No agent runs there, so no fence is still to come.
is_calm() { not on "$1" pgrep -f 'fence_xendeck|ha-node agent'; }
has_rejoined() { on alpha crm_node -p | grep -w beta && is_calm alpha && is_calm beta; }

links=1
boot alpha beta
[ -z "${IPMI:-}" ] || use_ipmi
vm web alpha
vm mail beta
enable_ha

for seconds in "${@:-80}"; do
	cable down alpha beta
	sleep "$seconds"
	cable up alpha beta
	sleep 30 # Corosync reports even a short outage late
	must nobody_fenced
	must wait_for 200 has_rejoined
	must wait_slowly 200 is_armed
	must nobody_fenced
	must runs_only web alpha
	must runs_only mail beta
	say "survived $seconds s"
done

say 'the same devices can cut the power'
cable down beta
wait_for 300 runs_only mail alpha || fail 'no failover'
! is_on beta || fail 'beta has power'
finish
