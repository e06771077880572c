#!/bin/bash
# Corosync is killed on each host in turn, as by the OOM killer. It must be back
# before the peer cuts that host's power, and there may never be two guards.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

# shellcheck disable=SC2317 # wait_for calls it
has_two_guards() { has_guard alpha && has_guard beta; }

boot alpha beta
vm web alpha
vm mail beta
enable_ha
for host in "$peer" "$guard"; do
	say "Corosync dies on $host"
	must on "$host" systemctl kill -s KILL corosync
	pause=1 wait_for 100 has_two_guards && fail 'two guards run'
	must nobody_fenced
	must wait_slowly 200 is_armed
done
for name in web mail; do
	[ "$(starts_of $name)" = 1 ] || fail "$name was restarted"
done

# Units stop in the reverse order of their start.
for unit in pacemaker xendeck-ha-guard; do
	for later in xendomains.service ssh.service network.target; do
		on alpha systemctl show -P After $unit | grep -qwF $later || fail "$later may stop before $unit"
	done
done

must deck ha disable --replace-settings --yes
[ "$(on alpha systemctl show -P Restart corosync)" = no ] || fail 'ha disable has left the restart'
finish
