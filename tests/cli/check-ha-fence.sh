#!/bin/bash
# Pacemaker's fence agent and the way back to quorum, when their tools fail or lie.
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

replace_tool() { # NAME SCRIPT
	rm "$bin/$1"
	printf '#!/bin/sh\n%s\n' "$2" | install /dev/fd/0 "$bin/$1"
}
agent() { on alpha "$1" ha-node agent beta 1s alpha 192.0.2.254; } # CODE

trust_devices
enable_ha 0
deck 0 c config set cluster.c.boot_grace 0s --yes
# shellcheck disable=SC2016
replace_tool corosync-quorumtool '[ -e "$FAKE/quorum" ] || exit 2'
# shellcheck disable=SC2016
replace_tool corosync-cmapctl '[ "$1" = -g ] || [ -e "$FAKE/idle.cmapctl" ] || touch "$FAKE/quorum"'

round='bad calls'
on alpha 1 ha-node agent beta soon alpha 192.0.2.254
says err 'invalid token'
on alpha 1 ha-node agent alpha 0s '' ''
says err 'no peer'

round='a member, and one that may be'
agent 1
says err 'Corosync reaches beta'
touch "$tmp/beta/cut"
faults=(fail.crm_node)
! exhaustive || faults+=(idle.crm_node fail.fence_mock)
for fault in "${faults[@]}"; do
	touch "$tmp/alpha/$fault"
	agent 1
	says err 'members are unknown|fence_mock is broken'
	on alpha 1 ha-node quorum
	rm "$tmp/alpha/$fault"
done
on alpha 1 ha-node quorum
says err 'power is still on'

round='a device that switches nothing'
touch "$tmp"/alpha/{fail.ping,idle.fence_mock,quorum}
on alpha 1 ha-node agent beta 0s '' ''
says err 'still on'
rm "$tmp"/alpha/{idle.fence_mock,quorum}

round='the switch is down, but the BMC answers'
agent 1
says err 'switch may be down.*xendeck failover beta'
# As one of three hosts, which has lost its quorum since Pacemaker called.
printf 'action=off\nplug=beta\ntoken=1s\n' | ssh alpha "$tmp/alpha/root/usr/sbin/fence_xendeck" 2>"$tmp/err"
says err 'switch may be down'
proves() { # MAC
	echo "192.0.2.7 lladdr $1" >"$tmp/alpha/neighbours"
	ssh alpha sh -s beta beta <backends/fence/neighbours.sh
}
echo '/local/domain/0/backend/vif/9/0/mac = "02:00:00:00:00:0A"' >"$tmp/alpha/xenstore"
proves 02:00:00:00:00:01 || fail 'a neighbour is no proof'
for mac in 02:00:00:00:00:0a 00:16:3e:00:00:01; do
	! proves $mac || fail "the guest $mac is a proof"
done
for fault in {fail,idle}.ip; do
	touch "$tmp/alpha/$fault"
	! proves 02:00:00:00:00:01 || fail "a proof despite $fault"
	rm "$tmp/alpha/$fault"
done
[ ! -e "$tmp/beta/off" ] || unsafe 'beta has lost its power'

round='a device that once reported a running host as off'
edit_journal "INSERT INTO ready VALUES ('$distrust', 4e12, '', 1)"
agent 1
says err 'may be that of another host'
edit_journal "DELETE FROM ready WHERE alarm = '$distrust'"

round='a cut keeps to its turn'
printf '#!/bin/sh\ngrep -q action=off && exec sleep 3600\nexit 1\n' | install /dev/fd/0 "$bin/fence_hangs"
cut_within() { # SECONDS
	ssh alpha "sh -s cut '' $((EPOCHSECONDS + $1)) 1 fence_hangs 3600 '' '' '' \
	    2 fence_mock 60 'ip=beta password=secret-beta' '' ''" <core/commands/fence.sh >"$tmp/out"
}
! cut_within 0 && [ ! -e "$tmp/beta/off" ] || fail 'it cuts after its turn'
says out 'turn has ended'
cut_within 10 || fail 'a BMC that hangs holds up the PDU'
says out 'power is off .*fence_hangs: timed out'
rm "$tmp/beta/off"

round='swapped devices: its own reports off'
# shellcheck disable=SC2016
replace_tool fence_mock 'input=$(cat)
case $input in *ip=alpha*) [ ! -e "$FAKE/own" ] || . "$FAKE/own" ;; esac
echo "$input" | "$FAKE/../fence_mock"'
ln -s "$PWD/tests/fixtures/bin/stack" "$tmp/fence_mock"
echo 'echo Status: OFF; exit 2' >"$tmp/alpha/own"
agent 1
says err 'may be swapped.*failover beta --confirm-down beta'
on alpha 1 ha-node agent beta 0s '' ''
says err 'nothing was cut: alpha runs'
echo 'exec sleep 3600' >"$tmp/alpha/own"
agent 1
says err 'may be swapped'
[ ! -e "$tmp/beta/off" ] || fail 'it has cut the power'
rm "$tmp/alpha/state/xendeck/journal.db-ha-swapped"

round='a call without a wait, on a host that cannot reach its own BMC'
on alpha 0 ha-node agent beta 0s '' ''
[ -e "$tmp/beta/off" ] || fail 'beta has power'
rm "$tmp/alpha/own"

round='a device that reports a running host as off'
mv "$tmp"/alpha/{fail,idle}.ping
agent 1
says err 'still answers pings'
on alpha 1 ha-node quorum
says err 'that of another host'
rm "$tmp/alpha/idle.ping"
[ ! -e "$tmp/alpha/quorum" ] || fail 'quorum without proof'

exhaustive || exit $bad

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
