# shellcheck shell=bash disable=SC2154
# Xen's hotplug script for a NIC with bridge=BRIDGE.TAG, whether PV or emulated.
# "check BRIDGE.TAG" prints why it would fail. "conflicts" prints the VLANs that
# cannot work on this host, as facts for health.sh. Tests set UPDATE_ROOT.
#
#     guest - xdbr (bridge) - xdvl (VLAN) - xdin =veth= xdup - BRIDGE - uplink
#
# The first guest creates these, so nothing has to be restored at boot. No guest
# is ever a port of BRIDGE, so a failure leaves it without a link. A VLAN device
# on the uplink would be shorter, but would take that VLAN away from the host
# and from guests that tag their own frames.
net=${UPDATE_ROOT:-}/sys/class/net
vlans=${UPDATE_ROOT:-}/proc/net/vlan/config

conflict() { printf 'no-vlan\t%s\t%s\n' "$@"; } # BRIDGE.TAG or BRIDGE.all, WHY

conflicts_of() { # BRIDGE
	local setting=$net/$1/bridge/vlan_filtering filters device id port
	if [ -e "$setting" ] && read -r filters <"$setting" && [ "$filters" = 1 ]; then
		conflict "$1.all" "$1 filters VLANs; use a bridge without vlan_filtering"
	fi
	[ -e "$vlans" ] || return 0
	while IFS='| ' read -r device id port; do
		if [ -e "$net/$1/brif/$device" ]; then
			conflict "$1.all" "$1 is already in VLAN $id through $device; omit the tag, or use a bridge on $port"
		elif [ -n "$port" ] && [ -e "$net/$1/brif/$port" ]; then
			conflict "$1.$id" "$device keeps VLAN $id from $1; use a bridge on $device, without a tag"
		fi
	done <"$vlans"
}

all_conflicts() {
	local path
	for path in "$net"/*; do
		[[ ${path##*/} = xdbr* || ! -d $path/bridge ]] || conflicts_of "${path##*/}"
	done
}

obstacle() { # BRIDGE.TAG
	local trunk=${1%.*} tag=${1##*.} key why
	if [[ ! $1 =~ \.[1-9][0-9]{0,3}$ ]] || [ "$tag" -gt 4094 ]; then
		echo "expected bridge=BRIDGE.TAG with a tag from 1 to 4094, not $1"
	elif [ ! -d "$net/$trunk/bridge" ]; then
		echo "there is no Linux bridge $trunk"
	else
		conflicts_of "$trunk" | while read -r _ key why; do
			case $key in "$1" | "$trunk.all") echo "$why" ;; esac
		done
	fi
}

# NAME SETTING...: dom0 must not answer or route what arrives there. Without an
# address, rp_filter drops IPv4.
bring_up() {
	echo 1 >"/proc/sys/net/ipv4/conf/$1/rp_filter"
	[ ! -d "/proc/sys/net/ipv6/conf/$1" ] || echo 1 >"/proc/sys/net/ipv6/conf/$1/disable_ipv6"
	do_or_die ip link set dev "$@" arp off up
}

add_link() { [ -e "$net/$1" ] || do_or_die ip link add name "$@"; }

# A bridge takes the lowest MAC address of its ports, so these have the highest.
# They outlive a restart of the network, after which BRIDGE may have another MTU.
connect_vlan() { # BRIDGE TAG SUFFIX
	local mac=(address fe:ff:ff:ff:ff:ff) mtu=(mtu "$(<"$net/$1/mtu")")
	[ ! -e "$net/$1/brif/xdup$3" ] || return 0
	add_link "xdup$3" "${mac[@]}" type veth peer name "xdin$3" "${mac[@]}"
	add_link "xdvl$3" link "xdin$3" type vlan id "$2"
	add_link "xdbr$3" "${mac[@]}" type bridge mcast_snooping 0
	bring_up "xdbr$3" "${mtu[@]}"
	bring_up "xdin$3" "${mtu[@]}"
	bring_up "xdvl$3" "${mtu[@]}" master "xdbr$3"
	bring_up "xdup$3" "${mtu[@]}" master "$1"
}

if [ "$1" = check ]; then
	obstacle "$2"
	exit
elif [ "$1" = conflicts ]; then
	all_conflicts
	exit
fi

# shellcheck source=/dev/null
. "${0%/*}/vif-common.sh"
wanted=$(xenstore_read_default "$XENBUS_PATH/bridge" '')
# An interface's name has at most 15 characters.
suffix=$(md5sum <<<"${wanted%.*}")
suffix=${suffix:0:6}.${wanted##*.}
bridge=xdbr$suffix

case $command in
add | online)
	why=$(obstacle "$wanted")
	[ -z "$why" ] || fatal "$why"
	claim_lock xendeck-vlan
	connect_vlan "${wanted%.*}" "${wanted##*.}" "$suffix"
	release_lock xendeck-vlan
	# Xen 4.22 renamed the function. health.sh and survey.sh know an outdated copy
	# of this script by the lack of the new name.
	if declare -F setup_virtual_bridge_port >/dev/null; then
		setup_virtual_bridge_port "$dev"
	else
		setup_bridge_port "$dev"
	fi
	set_mtu "$bridge" "$dev" "$type_if"
	add_to_bridge "$bridge" "$dev"
	;;
remove | offline) remove_from_bridge "$bridge" "$dev" ;;
esac
handle_iptable
call_hooks vif post
[ "$command" != online ] || success
