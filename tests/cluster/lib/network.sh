# shellcheck shell=bash
# Switches and cables. A switch is a bridge in the sandbox, and a cable is a veth
# pair from there to a machine's network namespace.
#
#   link 0   xenbr0 on eth0, $net.0/24   SSH, the gateway, the BMCs, ring0
#   link 1   eth1, $net1.0/24            ring1; absent with links=1

net=192.0.2
net1=198.51.100
# shellcheck disable=SC2034
service_net=203.0.113 # from the rig to a host that has its own kernel
gateway=$net.254

list_links() { seq 0 $((${links:-2} - 1)); }
port_of() { echo "port$2-$(<"$R/$1/number")"; } # MACHINE LINK

# Without a fixed MAC address, the gateway's would change with each new port.
create_switches() {
	local link
	ip link set lo up
	for link in $(list_links); do
		ip link add "switch$link" up address "02:00:00:00:0$link:01" type bridge
	done
	ip address add $gateway/24 dev switch0
}

connect_machine() { # MACHINE NUMBER
	local link
	ip netns add "$1"
	for link in $(list_links); do
		ip link add "$(port_of "$1" "$link")" up master "switch$link" \
		    type veth peer "eth$link" netns "$1"
	done
	ip -n "$1" link set lo up
	ip -n "$1" link add xenbr0 up type bridge
	ip -n "$1" link set eth0 master xenbr0
	ip -n "$1" address add "$net.$2/24" dev xenbr0
	ip -n "$1" route add default via $gateway
	[ "${links:-2}" = 1 ] || ip -n "$1" address add "$net1.$2/24" dev eth1
}

# The machine's ends of its cables, which follow its power.
set_nics() { # up|down MACHINE
	local link
	for link in $(list_links); do
		ip -n "$2" link set "eth$link" "$1"
	done
}

# Plugs or pulls the hosts' cables of one link.
link_cable() { # LINK up|down HOST...
	local host
	for host in "${@:3}"; do
		say "link $1 of $host goes $2"
		ip link set "$(port_of "$host" "$1")" "$2" || exit 2
	done
}

# Plugs or pulls all cables of the hosts.
cable() { # up|down HOST...
	local link
	for link in $(list_links); do
		link_cable "$link" "$@"
	done
}

# Isolated ports of a bridge do not reach each other.
split() { # on|off
	local host
	for host in alpha beta; do
		bridge link set dev "$(port_of $host 0)" isolated "$1" || exit 2
	done
}
