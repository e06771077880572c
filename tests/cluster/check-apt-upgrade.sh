#!/bin/bash
# An upgrade restarts Corosync and Pacemaker, as their package scripts do: on guard's
# host, on both at once, and on a survivor whose peer is fenced. No host may lose its
# power, and guard must return. So must a Pacemaker that hears of its own fence.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

upgrade() { on "$1" sh -c 'systemctl stop pacemaker; systemctl restart corosync; systemctl start pacemaker'; }
pacemaker_pid() { on "$1" pgrep -x pacemakerd; }
has_restarted() { pacemaker_pid "$1" | grep -vx "$old_pid"; }
both_joined() { [ "$(on "$1" cibadmin -Q -o status | grep -c 'join="member"')" = 2 ]; }

boot alpha beta
vm web alpha
enable_ha

upgrade "$guard"
wait_slowly 200 is_armed || fail 'not armed after one host'
upgrade alpha &
upgrade beta
wait
wait_slowly 200 is_armed || fail 'not armed after both'

must wait_for 200 find_guard
old_pid=$(pacemaker_pid "$peer")
must on "$guard" stonith_admin --confirm="$peer"
wait_for 200 has_restarted "$peer" || fail 'Pacemaker stays down after a late fence result'
wait_for 200 both_joined "$peer" || fail 'Pacemaker does not rejoin'
wait_slowly 300 is_armed || fail 'not armed after a late fence result'
nobody_fenced || unsafe 'a host was fenced'

say 'power cut'
power_off alpha
must wait_for 300 runs web beta
say 'failed over'
upgrade beta
wait_for 120 has_guard beta || fail 'the survivor has no guard'
finish
