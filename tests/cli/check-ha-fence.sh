#!/bin/bash
# Pacemaker's fence agent and the way back to quorum, when their tools fail or lie.
# tier: all
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

replace_tool() { # NAME SCRIPT
	rm "$bin/$1"
	printf '#!/bin/sh\n%s\n' "$2" | install /dev/fd/0 "$bin/$1"
}
agent() { on alpha "$1" ha-node agent beta 1s alpha 192.0.2.254; } # CODE

enable_ha 0
deck 0 c config set cluster.c.boot_grace 0s --yes
# shellcheck disable=SC2016
replace_tool corosync-quorumtool '[ -e "$FAKE/quorum" ] || exit 2'
# shellcheck disable=SC2016
replace_tool corosync-cmapctl '[ "$1" = -g ] || [ -e "$FAKE/idle.cmapctl" ] || touch "$FAKE/quorum"'

round='bad calls'
on alpha 1 ha-node agent beta soon alpha 192.0.2.254
says err 'invalid token'
on alpha 1 ha-node fence alpha
says err 'no peer'

round='a member, and one that may be'
agent 1
says err 'Corosync reaches beta'
touch "$tmp/beta/cut"
for fault in {fail,idle}.crm_node fail.fence_mock; do
	touch "$tmp/alpha/$fault"
	agent 1
	says err 'members are unknown|fence_mock is broken'
	on alpha 1 ha-node quorum
	rm "$tmp/alpha/$fault"
done
on alpha 1 ha-node quorum
says err 'power is on'

round='a device that switches nothing'
touch "$tmp"/alpha/{fail.ping,idle.fence_mock}
on alpha 1 ha-node fence beta
says err 'still on'
rm "$tmp/alpha/idle.fence_mock"

round='the switch is down, but the BMC answers'
bridge=$tmp/alpha/root/sys/class/net/xenbr0
mkdir -p "$bridge"/lower_{vif1.0,bond0/lower_eth{0,1}}
echo 1 | tee "$bridge/carrier" >"$bridge/lower_vif1.0/carrier"
echo 0 | tee "$bridge"/lower_bond0/lower_eth{0,1}/carrier >/dev/null
agent 1
says err 'no link to its switch'
echo 1 >"$bridge/lower_bond0/lower_eth1/carrier"
! ssh alpha sh -s 192.0.2.254 <backends/ha/unplugged.sh || fail 'one cable of a bond does not count'
mkdir "$bridge/../ovs-system"
mv "$bridge"/lower_* "$bridge/../ovs-system"
! ssh alpha sh -s 192.0.2.254 <backends/ha/unplugged.sh || fail 'a cable of Open vSwitch does not count'
echo 0 >"$bridge/../ovs-system/lower_bond0/lower_eth1/carrier"
ssh alpha sh -s 192.0.2.254 <backends/ha/unplugged.sh || fail 'Open vSwitch hides its dead cables'
[ ! -e "$tmp/beta/off" ] || fail 'beta has lost its power'

round='the call of the released agent'
on alpha 0 ha-node fence beta
[ -e "$tmp/beta/off" ] || fail 'beta has power'

round='a device that reports a running host as off'
mv "$tmp"/alpha/{fail,idle}.ping
agent 1
says err 'still answers pings'
on alpha 1 ha-node quorum
says err 'that of another host'
rm "$tmp/alpha/idle.ping"
[ ! -e "$tmp/alpha/quorum" ] || fail 'quorum without proof'

round='a host that is off'
agent 0
for fault in fail.stonith_admin idle.cmapctl; do
	touch "$tmp/alpha/$fault"
	on alpha 1 ha-node quorum
	rm "$tmp/alpha/$fault"
done
on alpha 0 ha-node quorum
says alpha/acts 'stonith_admin --confirm=beta'

round='a failover waits for another one of the same host'
# shellcheck disable=SC2016
replace_tool stonith_admin 'touch "$FAKE/busy"; until [ -e "$FAKE/go" ]; do sleep 0.1; done'
fail_over() { ssh -n alpha xendeck -c "$(settings alpha)" failover beta --confirm-down beta --yes >"$tmp/$1" 2>&1; }
fail_over first &
first=$!
until_true 120 test -e "$tmp/alpha/busy" || fail "it does not begin: $(cat "$tmp/first")"
fail_over second &
second=$!
until_true 120 grep -qs 'Another job has the same goal' "$tmp/second" || fail "it does not wait: $(cat "$tmp/second")"
touch "$tmp/alpha/go"
wait $first && wait $second || fail "$(cat "$tmp"/{first,second})"
exit $bad
