#!/bin/bash
# Each recipe that host add prints is pasted into a shell. After a reboot, the server
# must have its addresses and routes on the bridge, and be accepted.
# shellcheck source=tests/cluster/uplink/rig.sh
. "$(dirname "$0")/uplink/rig.sh"
networkd='dbus-daemon --system && setsid -f /lib/systemd/systemd-networkd'

follow_advice() { # MANAGER
	boot
	shows 'ip route' default
	add 4
	says err "eth0 is managed by $1"
	says err --forwarding
	sed -n '/^    /p' "$tmp/err" | on bash >"$tmp/out" 2>&1 || fail 'the recipe has failed'
	answers 192.0.2.1
	boot
	is_bridged 2001:db8::1
	shows 'ip route' '198.51.100.0/24 via 192.0.2.253 dev xenbr0'
	shows 'ip link show xenbr0' 'mtu 1400'
	add 0
}

for method in static dhcp; do
	either() { if [ "$method" = static ]; then printf %b "$1"; else printf %b "$2"; fi; }

	install_server "networkd, $method" "$networkd"
	put /etc/systemd/network/00-lan.network <<-END
		[Match]
		MACAddress=$mac
		[Link]
		MTUBytes=1400
		[Network]
		Address=2001:db8::1/64
		$(either 'Address=192.0.2.1/24\nGateway=192.0.2.254' DHCP=ipv4)
	END
	printf '%s\n' '[Route]' Destination=198.51.100.0/24 Gateway=192.0.2.253 | put /etc/systemd/network/00-lan.network.d/route.conf
	follow_advice systemd-networkd

	install_server "netplan, $method" "/usr/libexec/netplan/generate && $networkd"
	mkdir -p "$root/etc/cloud/cloud.cfg.d"
	put /etc/netplan/90-cloud-init.yaml 600 <<-END
		network:
		  version: 2
		  ethernets:
		    wan:
		      match: {name: eth0}
		      mtu: 1400
		      dhcp4: $(either false true)
		      addresses: [$(either '192.0.2.1/24, ' '')"2001:db8::1/64"]
		      nameservers: {addresses: [192.0.2.53]}
		      routes: [$(either '{to: default, via: 192.0.2.254}, ' ''){to: 198.51.100.0/24, via: 192.0.2.253}]
	END
	follow_advice netplan
	shows 'netplan get bridges.xenbr0.nameservers' 192.0.2.53
	shows 'cat /etc/cloud/cloud.cfg.d/*' 'config: disabled'

	install_server "NetworkManager, $method" 'dbus-daemon --system && NetworkManager'
	put '/etc/NetworkManager/system-connections/Wired connection 1' 600 <<-END
		[connection]
		id=Wired connection 1
		type=ethernet
		interface-name=eth0
		[ethernet]
		mtu=1400
		[ipv4]
		$(either 'method=manual\naddress1=192.0.2.1/24,192.0.2.254' method=auto)
		route1=198.51.100.0/24,192.0.2.253
		[ipv6]
		method=manual
		address1=2001:db8::1/64
	END
	follow_advice NetworkManager
done
exit $bad
