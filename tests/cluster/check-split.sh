#!/bin/bash
# The hosts of a pair lose each other, but reach the BMCs. Exactly one must win:
# either after a switch outage, and else the one that has the gateway.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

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
one_wins

split off
must deck fence "$loser" on --yes
must wait_slowly 400 is_armed
cat $R/fences
: >$R/fences

say 'alpha loses the gateway too'
must ip -n alpha route add blackhole $gateway
split on
wins beta alpha
finish
