# shellcheck shell=bash disable=SC2016
# A guest in VLAN 10 has an address of the hosts' untagged subnet, so that any leak
# shows. With CPUS=unlike, alpha's CPU lacks a feature, and the guest returns there.

guests="check-dmz check-emu"
address=10.77.0.150

cleanup() {
	xendeck_done
	for h in alpha beta; do
		on $h 'ip netns delete dmz; cd /etc/xen/scripts && rm -f vif-xendeck-vlan *-filtered *-trunk xendeck-filter; cd /sys/class/net
		    for link in eth0.20 xdup* xdbr*; do ip link delete $link; done' 2>/dev/null || true
	done
	[ "${CPUS:-}" != unlike ] || { on alpha sync; lab power alpha off; lab up alpha; }
}

add_neighbour() { # HOST ADDRESS: another machine in the VLAN
	on "$1" "ip netns add dmz && ip link add link xenbr0 name tagged netns dmz type vlan id 10 &&
	    ip -n dmz address add $2/24 dev tagged && ip -n dmz link set tagged up"
}

# HOST: the first frames of the guest that arrive on its cable.
arrives_tagged() {
	on "$1" "ip netns exec dmz ping -w 90 $address >/dev/null 2>&1 &
	    timeout 90 tcpdump -Z root -enli eth0 -c 5 ether src 00:16:3e:00:00:55; kill \$!" >"$tmp/frames"
	cat "$tmp/frames"
	[ "$(grep -c 'vlan 10,' "$tmp/frames")" = 5 ] && on "$1" ip netns exec dmz ping -c 1 -w 30 $address
}

# HOST. An answer to ARP would be a leak too.
reaches_only_the_vlan() {
	says 'reached: 161 162 end' console_says "$1" check-dmz \
	    'for n in 1 2 254 161 162; do ping -qc1 -w2 10.77.0.$n & done; wait; echo reached: $(grep 0x2 /proc/net/arp | cut -c9-11 | sort) end' \
	    'reached:[ 0-9]* end'
}

# HOST. A guest can do without ARP, and knows the MAC address of the VLAN's bridge.
dom0_is_deaf() {
	local count='grep ^Icmp: /proc/net/snmp' before
	before=$(on "$1" "$count")
	console_says "$1" check-dmz \
	    'arp -s 10.77.0.1 fe:ff:ff:ff:ff:ff && ! ping -c1 -w2 10.77.0.1 && arp -d 10.77.0.1 && echo sent-$((40 + 2))' sent-42 &&
	    [ "$before" = "$(on "$1" "$count")" ] && not says ' xd' on "$1" ip -o address
}

# HOST DEVICES: all that match have the filter, in both directions.
are_filtered() {
	on "$1" "cd /sys/class/net && for nic in $2; do for way in ingress egress; do
	    tc filter show dev \$nic \$way | grep -q bytecode || exit 1; done; done"
}

start_paused() { # HOST TAG TYPE
	lab guest "$1" check-emu --type "$3" --no-start --extra "vif = [ 'bridge=xenbr0.$2,script=vif-xendeck-vlan-filtered' ]" &&
	    on "$1" xl create -p /etc/xen/check-emu.cfg
}

if [ "${CPUS:-}" = unlike ]; then
	on alpha sync
	lab power alpha off
	XENDECK_LAB_XEN_ARGS=cpuid=no-adx lab up alpha
fi
xendeck_ready
check "without the script, a guest does not start" not start_paused alpha 10 pv
check "alpha has a neighbour in the VLAN" add_neighbour alpha 10.77.0.161
check "and so has beta" add_neighbour beta 10.77.0.162
check "a guest" definition check-dmz --type pvh --memory 112 --tick 0 --ip $address
for h in alpha beta; do on $h 'sed -i /^vif/d /etc/xen/check-dmz.cfg; rm -f /etc/xen/check-emu.cfg'; done
check "a network" xd network add dmz --vlan 10 --yes
check "the guest joins it" xd set check-dmz --add-nic dmz,mac=00:16:3e:00:00:55 --yes
check "it starts" xd start check-dmz --on alpha --yes
check "it reaches the VLAN, and not the untagged network" reaches_only_the_vlan alpha
check "its frames are tagged" arrives_tagged beta
check "dom0 takes no packet from it" dom0_is_deaf alpha

check "its NIC is filtered" are_filtered alpha 'vif*'
on beta 'rm /etc/xen/scripts/*-filtered'
check "it migrates, to a host that lacks the filter" xd migrate check-dmz --to beta --yes
check "it is filtered there too" are_filtered beta 'vif*'
check "its frames are still tagged" arrives_tagged alpha
check "it still reaches only the VLAN" reaches_only_the_vlan beta
sed 's/^/# /' "$tmp/frames"

on alpha ip link add link eth0 name eth0.20 type vlan id 20
check "a VLAN that cannot work stops the start" says 'eth0.20 keeps VLAN 20' start_paused alpha 20 pv
check "an HVM guest starts" start_paused alpha 10 hvm
check "its emulated NIC is in the VLAN" says 'vif[0-9.]+-emu.* master xdbr[0-9a-f]+\.10 ' on alpha ip -o link
check "both of its NICs are filtered" are_filtered alpha 'vif*-emu vif*[0-9]'
check "no guest is on the hosts' bridge" not says vif on alpha ls /sys/class/net/xenbr0/brif
drop_guest alpha check-emu

if [ "${CPUS:-}" = unlike ]; then
	check "it returns to the older CPU" xd migrate check-dmz --to alpha --yes
	check "and runs there" arrives_tagged beta
	check "a guest boots on the newer CPU" lab guest beta check-emu --type pvh --memory 112 --tick 0
	check "that one is refused" ends 4 'lack features' xd migrate check-emu --to alpha --dry-run
fi
