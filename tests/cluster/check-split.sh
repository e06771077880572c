#!/bin/bash
# The hosts of a pair lose each other, but reach the BMCs. Exactly one must win:
# either after a switch outage, and else the one that has the gateway.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

# Isolated ports of a bridge do not reach each other.
split() { # on|off
	local host
	for host in alpha beta; do
		must bridge link set dev "$(port_of $host 0)" isolated "$1"
	done
}

wins() { # WINNER LOSER
	must wait_for 300 not is_on "$2"
	must wait_for 300 runs_only web "$1"
	must not grep "switches $1 off" $R/fences
}

# shellcheck source=tests/cluster/lib/ipmi.sh
. "$rig/lib/ipmi.sh"

links=1
boot alpha beta
use_ipmi # fence_rig needs the gateway's pings
vm web beta
enable_ha

cable down alpha beta
split on
sleep 60
cable up alpha beta
must wait_for 300 not nobody_fenced
winner=alpha loser=beta
grep -q 'switches beta off' $R/fences || winner=beta loser=alpha
wins $winner $loser

split off
must deck fence $loser on --yes
must wait_slowly 400 is_armed
cat $R/fences
: >$R/fences

say 'alpha loses the gateway too'
must ip -n alpha route add blackhole $gateway
split on
wins beta alpha
finish
