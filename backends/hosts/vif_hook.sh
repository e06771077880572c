# shellcheck shell=bash disable=SC2154
# What Xen's vif-nat and vif-route leave to the administrator. They source this
# file for each interface, so nothing has to be restored at boot.
case ${0##*/}:$command in
vif-nat:online)
	nft "add table ip xendeck
	    add set ip xendeck guests { type ipv4_addr; }
	    add element ip xendeck guests { $vif_ip }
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
