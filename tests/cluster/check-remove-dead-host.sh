#!/bin/bash
# The laptop adds a third host, whose Corosync is blocked at first. The pair must
# still fail over. Once added, that host dies and is removed, while guard runs on.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/members.sh
. "$rig/lib/members.sh"

boot alpha beta
vm mail alpha
enable_ha
new_server gamma

must on gamma ip rule add ipproto 17 dport 5405-5406 blackhole
add_host laptop gamma && fail 'a host that cannot join was accepted'
is_pair alpha || fail 'the failure has cost the pair its quorum'
must nobody_fenced
say 'power cut, with gamma half added'
power_off alpha
must wait_for 300 runs_only mail beta
must deck fence alpha on --yes
must wait_for 300 has_nodes alpha 1:alpha 2:beta
must has_guard beta
first=$(guard_pid beta)
: >$R/fences
must on gamma ip rule del ipproto 17 dport 5405-5406 blackhole
must add_host laptop gamma
has_nodes alpha 1:alpha 2:beta 3:gamma || fail 'the cluster lacks a node'
vm web gamma
must wait_slowly 200 status_says 'if gamma fails: web .*would restart'
must wait_slowly 200 is_armed
must nobody_fenced

say 'power cut'
power_off gamma
must wait_for 300 runs web
must deck host remove gamma --yes
must wait_slowly 200 is_armed
for host in alpha beta; do
	wait_for 60 has_nodes $host 1:alpha 2:beta || fail "$host has other nodes: $(on $host crm_node -l)"
	is_pair $host || fail "$host lacks the quorum of a pair"
done
[ "$(guard_pid beta)" = "$first" ] || fail 'guard was restarted'

say 'power cut of the host that runs guard'
power_off beta
wait_for 300 runs_only mail alpha || fail 'the removed host blocks the failover'
must deck fence beta on --yes
must wait_slowly 300 is_armed

say 'a replacement must not get an ID that Pacemaker still caches'
new_server delta
must add_host laptop delta
wait_for 60 has_nodes alpha 1:alpha 2:beta "$(on delta crm_node -i):delta" || fail "alpha has other nodes: $(on alpha crm_node -l)"
must wait_slowly 200 is_armed
deck alarms | grep gamma && fail 'an alarm names the removed host'
deck ha disable --replace-settings --yes || fail 'the laptop cannot switch HA off'
finish
