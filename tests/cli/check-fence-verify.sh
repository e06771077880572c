#!/bin/bash
# Unverified fence devices: the questions of ha enable, fence verify, and a cut that hits its own host.
# shellcheck disable=SC2016
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"
mkdir -p "$tmp"/{alpha,beta}/root/run
report=alpha/root/run/xendeck-ready

round='--yes arms no unverified device'
enable_ha 0
says out 'HA is not armed until'
on alpha 6 ha status
says out 'device of beta is unverified'
touch "$tmp/beta/cut"
on alpha 1 ha-node agent beta 0s '' ''
says err 'may not cut'
on alpha 4 fence beta off --yes
says err 'add --unverified'
on alpha 0 fence beta off --yes --unverified --dry-run
says err '^Risk: the fence device of beta is unverified'
[ ! -e "$tmp/beta/off" ] || unsafe 'an unverified device has cut'
rm "$tmp/beta/cut"

if exhaustive; then
	round='the operator declines the test'
	ask 0 $'yes\nn' -c "$tmp/c.conf" ha enable
	says out 'HA is not armed until'
fi

round='a BMC'
on alpha 0 fence verify beta --yes
says $report 'device of beta.ok verified'
on alpha 6 ha status
lacks out 'device of beta is unverified'
! journal_has alpha 'maintenance WHERE since_ms > 0' || fail 'beta stays in maintenance'

round='a poweroff that hangs, until the operator resets the host'
wrap_device '[[ $input != *ip=beta* || $input != *action=status* ]] || {
	[ ! -e "$FAKE/../beta/off" ] || "$FAKE/../fence_mock" <<<"${input/=status/=on}"
	echo "Status: ON"
	exit 0
}'
on alpha 1 fence verify beta --yes
says err 'inconclusive.*If it hangs.*If it is off'
on alpha 0 ha-node ready
says $report 'device of beta.ok verified, and has switched'
wrap_device :

round='a VM has started since the preview'
cp "$(settings alpha)" "$tmp/bmc.conf"
sed -i 's/"ip=beta"/&, "plug=2"/' "$(settings alpha)"
on alpha 4 task fence_verify host=beta
says err 'no outlet was cut.*db still runs'
[ ! -e "$tmp/beta/off" ] || unsafe 'an outlet was cut while a VM runs'
cp "$tmp/bmc.conf" "$(settings alpha)"

if exhaustive; then
	round="guard's own host"
	on alpha 0 fence verify alpha --yes
	says beta/acts 'ha-node verify alpha --yes'

	round='tools that fail'
	for fault in alpha/fail.fence_mock beta/fail.systemctl; do
		touch "$tmp/$fault"
		on alpha 1 fence verify beta --yes
		says err 'is broken'
		[ ! -e "$tmp/beta/off" ] || fail "it went on despite $fault"
		rm "$tmp/$fault"
	done
	says $report 'device of beta.ok verified'

	round='an account that may only read'
	wrap_device '[[ $input != *action=o[nf]* ]] || { echo "ERROR: Failed: Timed out waiting to power ON" >&2; exit 1; }'
	on alpha 1 fence verify beta --yes
	says err 'may lack the right to control the power'
	says $report 'test of beta.warning'
	power_on beta
	wrap_device :
	on alpha 0 fence verify beta --yes
	lacks $report warning
fi

round='swapped BMCs'
wrap_device 'input=$(sed "s/alpha/@/; s/beta/alpha/; s/@/beta/" <<<"$input")'
on alpha 1 fence verify beta --yes
says err 'devices are swapped'
says $report 'device of beta.critical'
[ ! -e "$tmp/alpha/off" ] || unsafe 'alpha was cut'
[ ! -e "$tmp/beta/off" ] || fail 'beta stays off'

round='an outlet, while a VM runs'
sed -i 's/"ip=beta"/&, "plug=2"/; s/fence_verified_only = true;//' "$(settings alpha)"
on alpha 4 fence verify beta --yes
says err 'Shut all VMs down first'

round='a pair that 0.5.0 has armed lacks that setting'
on alpha 0 ha-node ready
on alpha 0 fence beta off --yes --dry-run
install -D "$tmp/$report" "$tmp/health/run/xendeck-reserve/facts" # as a host's daemon does
deck 6 c status
in_order '^problem .*unverified fence device of.*beta' 'Run: xendeck ha enable'
rm -r "$tmp/health/run"

# A new boot ID stands for alpha's loss of power.
cut_itself() {
	wrap_device '[[ $input != *action=off* ]] || { echo $SRANDOM >"$UPDATE_ROOT/proc/sys/kernel/random/boot_id"; exit 1; }'
	on alpha 1 fence beta off --yes
	wrap_device :
}

round='a cut that cannot be recorded'
record=$tmp/alpha/state/xendeck/journal.db-ha-cutting-beta
rm "$record" || fail 'the record has no space of its own'
mkdir "$record"
on alpha 1 fence beta off --yes
says err 'must be recorded'
touch "$tmp/beta/cut" "$tmp/alpha/fail.ping"
echo '192.0.2.7 lladdr 02:00:00:00:00:01' >"$tmp/alpha/neighbours"
on alpha 1 ha-node agent beta 1s alpha ''
says err 'must be recorded'
[ ! -e "$tmp/beta/off" ] || unsafe 'it has cut without a record'
rm -r "$record" "$tmp/beta/cut" "$tmp/alpha/fail.ping"

round='a host that its peer has fenced meanwhile'
cut_itself
touch -d '5 seconds ago' "$tmp/beta/state/xendeck/journal.db-ha-cut-alpha"
on alpha 0 ha-node ready
lacks $report critical
rm "$tmp/beta/state/xendeck/journal.db-ha-cut-alpha"

round='a cut that hits its own host'
cut_itself
on alpha 1 fence beta off --yes
says err 'nothing was cut'
touch "$tmp/beta/cut"
on alpha 1 ha-node agent beta 0s '' ''
rm "$tmp/beta/cut"
[ ! -e "$tmp/beta/off" ] || unsafe 'the device has cut again'
on alpha 0 ha-node ready
says $report 'fence of beta.critical'
on alpha 6 ha status
says out 'alpha lost its own power'
exhaustive || exit 0

round='until it is verified'
stop_all alpha
on alpha 0 fence verify beta --yes
lacks $report critical
on alpha 0 fence beta off --yes
exit $bad
