# shellcheck shell=sh
# DIRECTORY FILE NIC BRIDGE SECONDS: brings the bridge up from DIRECTORY/new, and
# takes it down again unless a login has saved that as FILE in time. The saved
# configuration is the old one until then, so a reboot undoes the change as well.
# This is shell because it must work while nothing can reach the host.
dir=$1 file=$2 nic=$3 bridge=$4 seconds=$5
exec 9>"$dir/lock"

run() { timeout -k 5 150 "$@" >>"$dir/log" 2>&1 9>&-; }

addresses() { ip -4 -o address show dev "$1" scope global | awk '{ print $4 }' | sort; }

# DEVICE. dhcpcd returns with its first address, which may be one of IPv6.
gets_addresses() {
	for _ in $(seq 60); do
		[ "$(addresses "$1")" != "$before" ] || return 0
		sleep 1
	done
	return 1
}

# The DHCP server may have given the old lease away.
force_addresses() {
	for address in $before; do run ip address add "$address" dev "$nic"; done
	[ -z "$gateway" ] || run ip route add default via "$gateway" dev "$nic"
	echo ", and $nic has its old address only until a reboot"
}

undo() { # REASON
	run ifdown --force --ignore-errors -i "$dir/new" "$bridge"
	run ip link delete "$bridge"
	run ip address flush dev "$nic" scope global
	# bridge-utils takes a port's link-local address away for good.
	[ -z "$generation" ] || run ip link set dev "$nic" down addrgenmode "$generation"
	run ifup --force --ignore-errors "$nic"
	more=$(gets_addresses "$nic" || force_addresses)
	echo "$1$more" >"$dir/result"
	exit 1
}

before=$(addresses "$nic")
gateway=$(ip -4 route show default dev "$nic" | sed -n '1s/.* via \([^ ]*\).*/\1/p')
generation=$(ip -d link show dev "$nic" | sed -n 's/.* addrgenmode \([^ ]*\).*/\1/p')
sleep 2 # for the login that started this to end
run ifdown "$nic" || undo "ifdown $nic has failed"
run ifup -i "$dir/new" "$bridge" || undo "ifup $bridge has failed"
gets_addresses "$bridge" || undo "$bridge did not get the addresses of $nic"
: >"$dir/up"
while [ "$seconds" -gt 0 ] && [ ! -e "$dir/result" ]; do
	sleep 2
	seconds=$((seconds - 2))
done
flock 9
[ ! -e "$dir/result" ] || exit 0
cmp -s "$file" "$dir/new" || undo "no login came through $bridge"
echo kept >"$dir/result"
