# shellcheck shell=bash
# The lab's network: a namespace with a bridge that nothing connects to the
# machine's own network.  Hosts are ports of the bridge; the namespace itself is
# 10.77.0.254 on it.  Deleting the namespace deletes all of it.

in_lan() { nsenter --net="/run/netns/$netns" -- "$@"; }

lan_exists() { [ -e "/run/netns/$netns" ]; }

lan_up() {
	! lan_exists || return 0
	ip netns add "$netns"
	ip -n "$netns" link set lo up
	ip -n "$netns" link add lan type bridge mcast_snooping 0
	ip -n "$netns" address add 10.77.0.254/24 dev lan
	ip -n "$netns" link set lan up
}

# lan_port HOST: the tap that is this host's cable; named after it
lan_port() {
	! ip -n "$netns" link show "$1" >/dev/null 2>&1 || return 0
	ip -n "$netns" tuntap add "$1" mode tap
	ip -n "$netns" link set "$1" master lan up
}

# For plain hosts: the package mirror and DHCP. Both end with the namespace.
lan_serve() {
	lan_up
	[ ! -e "$run/dhcp.conf" ] || return 0
	: >"$run/leases"
	printf '%s\n' 'interface lan' 'start 10.77.0.200' 'end 10.77.0.209' 'max_leases 10' "lease_file $run/leases" \
		"pidfile $run/dhcp.pid" 'option subnet 255.255.255.0' 'option router 10.77.0.254' \
		'static_lease 52:54:00:77:00:02 10.77.0.2' >"$run/dhcp.conf"
	in_lan "$image/busybox" udhcpd "$run/dhcp.conf"
	in_lan "$image/busybox" httpd -p 10.77.0.254:80 -h "$image/mirror"
} </dev/null >/dev/null 2>&1

# Whatever still runs in the namespace came there through `lab exec` or lan_serve.
lan_down() {
	local pids
	lan_exists || return 0
	pids=$(ip netns pids "$netns")
	# shellcheck disable=SC2086 # a list of numbers
	[ -z "$pids" ] || kill $pids 2>/dev/null || true
	ip netns delete "$netns"
}
