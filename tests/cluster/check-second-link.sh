#!/bin/bash
# ha enable must give Corosync the second network. When a host loses either link,
# Corosync must carry on over the other: nobody is fenced, and no VM restarts.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

# Whether Corosync on alpha reaches beta, which is node 2.
is_connected() { # LINK
	on alpha corosync-cmapctl -m stats -g "stats.knet.node2.link$1.connected" | grep -q '= 1$'
}

# How often beta has joined, and whether it is a member now.
membership() {
	on alpha corosync-cmapctl -g runtime.members.2.{join_count,status}
}

guard_logged() { on alpha journalctl -u xendeck-ha-guard | grep -qE "$1"; } # REGEX
link_is_alarmed() { alarmed 'corosync link 1'; }
has_detour() { on "$1" ip rule | grep -q ipproto; } # HOST

# Guard loses its SSH to beta, and still reaches the BMC. Then beta joins the detour.
guard_spares_beta() {
	guard_logged 'beta is not fenced: it is still a member of Corosync' &&
	    on beta systemctl start xendeck-ha-watch &&
	    on alpha timeout 2 bash -c "</dev/tcp/$net.2/22"
}

# Pulls beta's cable for longer than the 22 s after which Corosync drops a host.
lose_link() { # LINK [CONDITION TO WAIT FOR]
	local before end
	before=$(membership)
	must grep -q joined <<<"$before"
	link_cable "$1" down beta
	must wait_for 120 not is_connected "$1"
	end=$((SECONDS + 30))
	must wait_for 200 "${2:-true}"
	[ $SECONDS -ge $end ] || sleep $((end - SECONDS))
	deck ha status
	must nobody_fenced
	[ "$(membership)" = "$before" ] || fail "Corosync lost beta without link $1"
	link_cable "$1" up beta
	must wait_for 120 is_connected "$1"
}

# By default, guard would wait five minutes before it tries to fence beta.
cluster_more='boot_grace = "10 s";'
boot alpha beta
vm web alpha
vm mail beta
enable_ha
must has_guard alpha
must grep "ring1_addr: $net1.2" $R/alpha/root/etc/corosync/corosync.conf
must wait_for 120 is_connected 0
must wait_for 120 is_connected 1

! alarmed 'corosync link' || fail 'an alarm names a link that works'
lose_link 1 link_is_alarmed
must on beta systemctl stop xendeck-ha-watch
lose_link 0 guard_spares_beta
! guard_logged 'fencing: beta|may be booting' || fail 'guard took a member for dead'

wait_slowly 300 is_armed || fail 'HA is not armed with both links back'
for host in alpha beta; do
	wait_for 60 not has_detour $host || fail "$host keeps its detour"
done
nobody_fenced || unsafe 'a host was fenced'
for name in web mail; do
	runs $name || fail "$name is down"
	[ "$(starts_of $name)" = 1 ] || fail "$name was started again"
done
finish
