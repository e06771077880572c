# shellcheck shell=sh
# DIRECTORY FILE NIC BRIDGE SECONDS: brings the bridge up from DIRECTORY/new, and
# takes it down again unless a login has saved that as FILE in time. The saved
# configuration is the old one until then, so a reboot undoes the change as well.
# This is shell because it must work while nothing can reach the host.
dir=$1 file=$2 nic=$3 bridge=$4 seconds=$5 root=${UPDATE_ROOT:-}
exec 9>"$dir/lock"

run() { timeout -k 5 150 "$@" >>"$dir/log" 2>&1 9>&-; }

# --- What must survive ---

neighbours() { # DEVICE upper|lower
	for link in "$root/sys/class/net/$1/$2"_*; do
		[ ! -e "$link" ] || echo "${link##*/"$2"_}"
	done
}

# DEVICE: what is built on it, such as VLANs and their bridges, from the bottom up.
stacked_on() {
	for upper in $(neighbours "$1" upper); do
		echo "$upper"
		stacked_on "$upper"
	done
}

# DEVICE. Beside dhcpcd, the kernel adds its own SLAAC address only with the router's
# next advertisement, minutes later. So one such address stands for all.
addresses() {
	ip -o address show dev "$1" scope global | awk '/ (temporary|tentative|deprecated dynamic) / { next }
	    $3 == "inet6" && $4 ~ /\/64$/ && / dynamic / { print "automatic IPv6 address"; next }
	    { print "address", $4 ($5 == "peer" ? " peer " $6 : "") }'
}

# FAMILY DEFAULT DEVICE. A DHCP client derives its metric from the device.
routes() {
	ip "$1" route show table all dev "$3" | awk -v all="$2" '/ proto kernel/ { next }
	    { learnt = / proto (dhcp|ra)/ }
	    learnt && !/ via / { next }
	    {
		sub(/via inet6/, "via")
		line = "route " ($1 == "default" ? all : $1)
		for (i = 2; i <= NF; i++)
			if ($i == "onlink") line = line " onlink"
			else if ($i ~ /^(via|table)$/ || (!learnt && $i ~ /^(src|metric)$/)) line = line " " $i " " $(i + 1)
		print line
	    }'
}

settings_of() { # DEVICE NAME
	{
		addresses "$1"
		routes -4 0.0.0.0/0 "$1"
		routes -6 ::/0 "$1"
		ip -o link show dev "$2" | grep -o 'mtu [0-9]*'
	} 2>/dev/null | sed "s/\$/ dev $2/"
}

# DEVICE: one line for each setting, with that device in the NIC's place.
settings() {
	settings_of "$1" "$nic"
	for device in $stacked; do settings_of "$device" "$device"; done
}

# DEVICE. It leaves what is missing in the file "lost". Leases and links take a while.
gets_settings() {
	for _ in $(seq 60); do
		settings "$1" >"$dir/now"
		grep -vxFf "$dir/now" "$dir/before" >"$dir/lost"
		[ $? != 1 ] || return 0
		sleep 1
	done
	return 1
}

# --- The change ---

configured() { ifquery --state | cut -d = -f 1; }

# ifdown leaves aliases and stacked devices on its list, though they are gone.
take_dependants_down() {
	for device in $(printf '%s\n' "$nic" "$stacked" | tac); do
		for name in $(configured); do
			case $name in "$device":*) run ifdown --ignore-errors "$name" ;; esac
		done
		[ "$device" = "$nic" ] || run ifdown --ignore-errors "$device"
	done
}

# A bond's members go down with it, and do not come back with it.
bring_dependants_up() {
	for device in $members $stacked; do
		for name in $were_up; do
			[ "${name%:*}" != "$device" ] || run ifup "$name"
		done
	done
}

# A route may have been added by hand, or the DHCP server has given the lease away.
# The second round is for routes that need another one.
force_settings() {
	grep -hE '^(address|route) ' "$dir/lost" "$dir/lost" | while read -r kind words; do
		# shellcheck disable=SC2086 # it splits
		run ip "$kind" add $words
	done
	echo ", and $nic has some of its old settings only until a reboot"
}

undo() { # REASON
	for alias in $aliases; do run ifdown --ignore-errors -i "$dir/new" "$bridge:$alias"; done
	run ifdown --force --ignore-errors -i "$dir/new" "$bridge"
	run ip link delete "$bridge"
	take_dependants_down
	run ifdown --force --ignore-errors -i "$dir/new" "$nic"
	run ip address flush dev "$nic" scope global
	run ip link set dev "$nic" mtu "$mtu"
	# A port loses IPv6 and its link-local address for good.
	[ -z "$generation" ] || run ip link set dev "$nic" down addrgenmode "$generation"
	[ ! -e "$ipv6_switch" ] || echo "$ipv6_was_off" >"$ipv6_switch"
	# With --force, a VLAN's bond would be set up again, which leaves its members down.
	run ifup --ignore-errors "$nic"
	bring_dependants_up
	for alias in $aliases; do run ifup "$nic:$alias"; done
	more=$(gets_settings "$nic" || force_settings)
	echo "$1$more" >"$dir/result"
	exit 1
}

stacked=$(stacked_on "$nic")
members=$(neighbours "$nic" lower)
were_up=$(configured | sort)
aliases=$(configured | sed -n "s/^$nic://p")
generation=$(ip -d link show dev "$nic" | sed -n 's/.* addrgenmode \([^ ]*\).*/\1/p')
mtu=$(cat "$root/sys/class/net/$nic/mtu")
ipv6_switch=$root/proc/sys/net/ipv6/conf/$nic/disable_ipv6
ipv6_was_off=$(cat "$ipv6_switch" 2>/dev/null)
settings "$nic" >"$dir/before"
sleep 2 # for the login that started this to end

take_dependants_down
run ifdown --ignore-errors "$nic" || undo "ifdown $nic has failed"
run ip address flush dev "$nic" scope global
run ifup -i "$dir/new" "$nic" || undo "ifup $nic has failed"
bring_dependants_up
run ifup -i "$dir/new" "$bridge" || undo "ifup $bridge has failed"
for alias in $aliases; do run ifup -i "$dir/new" "$bridge:$alias"; done
if ! gets_settings "$bridge"; then
	sed 's/^/Lost: /' "$dir/lost" >>"$dir/log"
	undo "$bridge did not get the $(sed -n '1s/ dev / of /p' "$dir/lost")"
fi
: >"$dir/up"
while [ "$seconds" -gt 0 ] && [ ! -e "$dir/result" ]; do
	sleep 2
	seconds=$((seconds - 2))
done
flock 9
[ ! -e "$dir/result" ] || exit 0
cmp -s "$file" "$dir/new" || undo "no login came through $bridge"
echo kept >"$dir/result"
