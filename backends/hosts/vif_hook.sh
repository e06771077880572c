# shellcheck shell=bash disable=SC2154
# What Xen's vif-nat and vif-route leave to the administrator. They source this
# file for each interface, so nothing has to be restored at boot.

# Only the host, its guests and the administrator's DNAT rules reach a NAT guest.
xendeck_admit() {
	nft "add table ip xendeck
	    add set ip xendeck guests { type ipv4_addr; }
	    add set ip xendeck links { type ifname; }
	    add element ip xendeck links { \"$dev\" }
	    add chain ip xendeck through { type filter hook forward priority 0; }
	    flush chain ip xendeck through
	    add rule ip xendeck through iifname \"vif*\" accept
	    add rule ip xendeck through iifname @links accept
	    add rule ip xendeck through ct state established,related accept
	    add rule ip xendeck through ct status dnat accept
	    add rule ip xendeck through ip daddr @guests drop"
}

# The device groups of routed and NAT guests; vif_filter.sh gives the first.
# Unlike a set, they survive a firewall's flush.
xendeck_filtered=30820 xendeck_unfiltered=30821

# Only the guests' packets are routed. A bridged packet can meet these rules too, but it
# leaves by the bridge on which it came. Only through a set can nft compare two links.
xendeck_print_transit() {
	local guests="{ $xendeck_filtered, $xendeck_unfiltered }"
	cat <<END
table ip xendeck_transit
delete table ip xendeck_transit
table ip xendeck_transit {
set same { type iface_index . iface_index; flags dynamic; }
chain through { type filter hook forward priority 0
  ct status dnat accept
  iifgroup $guests accept; oifgroup $guests accept
  iifname "vif*" accept; oifname "vif*" accept
  add @same { iif . iif }
  iif . oif @same accept
  drop; }
}
END
}

# A host that does not forward yet does so only for its guests. The rules of
# filtersetup.sh include that file, and so bring it back after a firewall's flush.
xendeck_forward() {
	local switch=/proc/sys/net/ipv4/ip_forward rules=/run/xendeck-transit.nft
	if [ "$(<"/sys/class/net/$dev/netdev_group")" != $xendeck_filtered ]; then
		ip link set dev "$dev" group $xendeck_unfiltered
	fi
	if [ "$(<$switch)" = 0 ]; then
		xendeck_print_transit >"$rules.$$"
		mv "$rules.$$" $rules
	fi
	[ ! -e $rules ] || nft -f $rules || return
	echo 1 >$switch
}

case ${0##*/}:$command in
vif-nat:online | vif-route:online | vif-route:add)
	xendeck_admit
	xendeck_forward
	;;&
vif-nat:offline | vif-route:offline | vif-route:remove)
	nft "delete element ip xendeck links { \"$dev\" }" || true
	;;&
vif-nat:online)
	nft "add element ip xendeck guests { $vif_ip }
	    add chain ip xendeck out { type nat hook postrouting priority 100; }
	    flush chain ip xendeck out
	    add rule ip xendeck out ip saddr @guests ip daddr != @guests masquerade"
	;;
vif-nat:offline)
	nft "delete element ip xendeck guests { $vif_ip }" || true
	;;
# For an address in the host's own subnet. Linux answers only while it has the route.
vif-route:online)
	for address in $ip; do
		ip neighbour replace proxy "${address%/*}" dev "${netdev:-eth0}" || true
	done
	;;
esac
