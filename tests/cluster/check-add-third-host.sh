#!/bin/bash
# A pair gets a third host while HA is on, by a command on a host. The laptop,
# whose file still lists two, must keep all three. Then guard's host is removed,
# and the new pair must survive a failure.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/members.sh
. "$rig/lib/members.sh"

has_short_consensus() { on "$1" corosync-cmapctl -g runtime.config.totem.consensus | grep -w 2000; } # HOST

boot alpha beta
vm web beta
enable_ha
must has_guard alpha
must has_short_consensus alpha
first=$(guard_pid alpha)
new_server gamma
on beta cat /etc/xen/web.cfg | on gamma tee /etc/xen/web.cfg >/dev/null
introduce beta gamma

add_host beta gamma fence_missing && fail 'a fence device that fails was accepted'
lists alpha gamma && fail 'the failure has left gamma in the settings'
must add_host beta gamma
must wait_slowly 200 is_armed
for host in alpha beta gamma; do
	has_short_consensus $host && fail "$host has the consensus of a pair"
done
status_says 'if gamma fails' || fail 'guard does not know gamma'
deck ha disable --replace-settings --dry-run | grep gamma || fail 'the laptop cannot switch HA off'
deck ha enable --yes || fail 'the laptop cannot upgrade'
has_nodes alpha 1:alpha 2:beta 3:gamma || fail 'the cluster lacks a node'
[ "$(guard_pid alpha)" = "$first" ] || fail 'guard was restarted'

must deck host remove alpha --yes
must wait_for 300 not on alpha test -e /etc/xendeck/ha
must wait_slowly 200 is_armed
deck ha enable --yes || fail 'the laptop is refused after the removal'
for host in beta gamma; do
	wait_for 60 has_nodes $host 2:beta 3:gamma || fail "$host has other nodes: $(on $host crm_node -l)"
	has_short_consensus $host || fail "$host lacks the consensus of a pair"
	is_pair $host || fail "$host lacks the quorum of a pair"
	on $host grep -r xendeck-peer=alpha /root/.ssh && fail "$host has a key of alpha"
done
nobody_fenced || unsafe 'a host was fenced'
[ "$(starts_of web)" = 1 ] || fail 'web was restarted'

say 'power cut'
power_off beta
wait_for 300 runs_only web gamma || fail 'the new pair does not fail over'
must deck fence beta on --yes
must wait_slowly 300 is_armed
wait_for 60 has_nodes gamma 2:beta 3:gamma || fail 'alpha is back in the CIB'

say 'alpha joins again'
must look_like_xen alpha
must add_host laptop alpha
wait_for 60 has_nodes gamma 2:beta 3:gamma 4:alpha || fail "gamma has other nodes: $(on gamma crm_node -l)"
must wait_slowly 200 is_armed
is_on alpha || unsafe 'alpha was fenced'
finish
