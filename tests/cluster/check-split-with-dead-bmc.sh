#!/bin/bash
# A pair is split, and beta's BMC, which is listed before its PDU, is dead. The wait
# for it must not move alpha's cut into beta's turn.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

ring_time() { stat -c %Y "$R/$1"/root/var/lib/corosync/ringid_* | sort -n | tail -n 1; } # HOST

links=1
boot alpha beta
# The rig's own device is the PDU.
bmc="{ agent = \"fence_rig\"; timeout = \"15 s\"; options = [ \"ip=$net.252\", \"plug=beta\" ]; }"
must ip address add $net.252/24 dev switch0
start_bmcs $net.252
must sed -i "/plug=beta/s|fence = (|& $bmc,|" $R/laptop/root/root/.config/xendeck/xendeck.conf
vm web beta
enable_ha

say 'split'
began=$EPOCHSECONDS
must ip address del $net.252/24 dev switch0
split on
must wait_for 300 not nobody_fenced
for host in alpha beta; do
	lost=$(($(ring_time $host) - began))
	say "the turns of $host count from $lost s after the split"
	[ $lost -gt 0 ] || fail 'Corosync has not stored its new ring'
done
one_wins
finish
