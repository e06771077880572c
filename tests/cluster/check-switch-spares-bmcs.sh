#!/bin/bash
# The BMCs have their own network, and the gateway answers no pings. A switch that
# keeps its links but forwards nothing must cost no host its power, although a local
# guest answers. A hung host is fenced if the switch works, and else by an operator.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

bmcs=203.0.113.254

# Routed, so that Corosync cannot use it.
connect_bmcs() { # HOST NUMBER
	must ip link add "bmc$2" up type veth peer bmc netns "$1"
	must ip address add $bmcs peer "203.0.113.$2" dev "bmc$2"
	must ip -n "$1" link set bmc up
	must ip -n "$1" address add "203.0.113.$2/32" dev bmc
	must ip -n "$1" route add $bmcs dev bmc
}

add_guest() {
	local mac=02:00:00:00:99:01
	must ip netns add guest
	must ip -n alpha link add vif9.0 up master xenbr0 type veth peer eth0 netns guest
	must ip -n guest link set eth0 up address $mac
	must ip -n guest address add $net.99/24 dev eth0
	echo "/local/domain/0/backend/vif/9/0/mac = \"$mac\"" >>$R/xen/alpha/xenstore
	must wait_for 20 on alpha ping -c 1 -w 1 $net.99
}

set_ports() { # SETTING...
	say "the hosts' ports: $*"
	must ip link set "$(port_of alpha 0)" "$@"
	must ip link set "$(port_of beta 0)" "$@"
}

hang() { cable down "$1" && freeze "$1"; }                                     # HOST
is_blocked() { on "$1" journalctl -u pacemaker | grep 'switch may be down'; } # HOST

links=1
boot alpha beta
connect_bmcs alpha 1
connect_bmcs beta 2
start_bmcs $bmcs
must sed -i "s|\"plug=|\"ip=$bmcs\", &|" $R/laptop/root/root/.config/xendeck/xendeck.conf
must ip rule add from $gateway ipproto icmp blackhole
vm web beta
enable_ha
add_guest
# This also makes it a recent neighbour. All rigs share the kernel's table, which
# drops idle entries once it has 128.
must not on alpha ping -c 1 -w 1 $gateway

is_warned() { deck ha status | grep 'no third machine'; }
must not is_warned
say 'only the laptop and a guest answer'
must ip link set switch0 arp off
must is_warned
must ip link set switch0 arp on

set_ports nomaster
sleep 100 # both have had a turn
must nobody_fenced
is_blocked alpha && is_blocked beta || fail 'a host gives no reason'
set_ports master switch0
must wait_slowly 300 is_armed
must nobody_fenced

must hang beta
wins alpha beta
cable up beta
must deck fence beta on --yes
must wait_slowly 400 is_armed

say "guard's host hangs during an outage"
set_ports nomaster
must hang alpha
sleep 60
must is_on alpha
on beta xendeck ha status | grep 'xendeck failover alpha$' || fail 'the status names no command'
must on beta xendeck failover alpha --yes
wait_for 300 runs_only web beta || fail 'no failover'
finish
