# shellcheck shell=sh
# HOST ADDRESS [lasting]: succeeds if a third machine answers on an interface that leads
# to that host. The kernel's neighbours include the gateway, and a fence device
# that was just asked. They answer ARP or NDP even if they drop pings.
# With "lasting", SSH clients do not count, as an operator's laptop will leave.
set -f
PATH=$PATH:/usr/sbin:/sbin

rings=$(awk -v host="$1" '$1 == "name:" { name = $2 } name == host && $1 ~ /^ring._addr:/ { print $2 }' \
    "${UPDATE_ROOT:-}/etc/corosync/corosync.conf")
addresses=$(timeout 1 getent ahosts "$2" | sed -n 's/ *STREAM.*//p')
devices=$(for address in $rings $addresses; do ip -o route get "$address"; done |
    sed -n 's/.* dev \([^ ]*\).*/\1/p' | sort -u)

[ -z "${3:-}" ] || addresses="$addresses $(ss -Htnp state established |
    awk '/"sshd/ { gsub(/:[0-9]+$|%.*|[][]/, "", $4); print $4 }')"

# This host's guests answer without a switch, and that host's die with it.
backends=$(xenstore-ls -f /local/domain/0) || exit
ignored=$(
	printf '%s\n' "$backends" | sed -n 's|^[^ ]*/mac = "\(..*\)".*|\1|p'
	for address in $rings $addresses; do ip neigh show to "$address"; done | sed -n 's/.* lladdr \([^ ]*\).*/\1/p'
	echo 'lladdr 00:16:3e'
)

list() { # FILTER...
	for device in $devices; do
		ip neigh show dev "$device" "$@" | grep -viF "$ignored" | awk -v device="$device" '{ print $1, "dev", device }'
	done
}

# Only a new answer makes a probed entry reachable again.
list nud reachable nud stale nud delay | sed 's/.*/neigh change & nud probe/' | ip -batch - || exit
for pause in 0.05 0.25 1; do
	sleep $pause
	[ -z "$(list nud reachable)" ] || exit 0
done
exit 1
