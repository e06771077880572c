# shellcheck shell=bash disable=SC2154
# What Xen's vif-nat and vif-route leave to the administrator. They source this
# file for each interface, so nothing has to be restored at boot.

# Only the host, its guests and the administrator's DNAT rules reach a NAT guest.
xendeck_admit() {
	nft "add table ip xendeck
	    add set ip xendeck guests { type ipv4_addr; }
	    add set ip xendeck links { type ifname; }
	    add element ip xendeck links { \"$dev\" }
	    add chain ip xendeck transit
	    add chain ip xendeck through { type filter hook forward priority 0; }
	    flush chain ip xendeck through
	    add rule ip xendeck through iifname @links accept
	    add rule ip xendeck through ct state established,related accept
	    add rule ip xendeck through ct status dnat accept
	    add rule ip xendeck through ip daddr @guests drop
	    add rule ip xendeck through oifname != @links jump transit"
}

# A host that does not forward yet does so only for its guests. A bridged packet can
# pass these rules too, but it leaves by the bridge on which it came.
xendeck_forward() {
	local link switch=/proc/sys/net/ipv4/ip_forward
	[ "$(<$switch)" = 0 ] || return 0
	for link in $(ip -4 -o address show scope global | awk '!seen[$2]++ { print $2 }'); do
		nft "add rule ip xendeck transit iifname \"$link\" oifname != \"$link\" drop" || return
	done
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
