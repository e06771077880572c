#!/bin/bash
# alpha waits for a part. beta's VMs return by themselves after each of its boots,
# while alpha starts none when it runs in between. Without alpha's BMC, one
# confirmation brings them all back.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

both_run() { runs_only db beta && runs_only wiki beta; }
explains_refusal() { deck alarms | grep 'wiki.*has been off'; }
await_return() {
	must wait_for 300 both_run
	must wait_for 100 is_idle beta
}

cluster_more='boot_grace = "30 s";'
boot alpha beta
vm db alpha thin
vm wiki beta thin
enable_ha
protect db
protect wiki
power_off alpha
await_return

say 'the survivor reboots'
on beta systemctl reboot
must wait_for 200 not runs db
must wait_for 200 not runs wiki
await_return

say 'the hosts run in turn'
power_off beta
power_on alpha
must wait_slowly 300 explains_refusal
[ -z "$(vms_of alpha)" ] || fail 'alpha runs an old copy'
power_off alpha
power_on beta
await_return

say 'alpha is unplugged, with its BMC'
touch $R/alpha/bmc-dead
power_off beta
power_on beta
must wait_slowly 200 status_says 'failover alpha --confirm-down alpha'
[ -z "$(vms_of beta)" ] || fail 'a VM runs without a proof'
must wait_slowly 200 deck failover alpha --confirm-down alpha --yes
await_return

say 'alpha is repaired, and can take over again'
rm $R/alpha/bmc-dead
power_on alpha
must wait_slowly 400 status_says 'beta fails: db .*wiki .*would restart'
not alarmed 'both been written' || fail 'the copies have split'
power_off beta
wait_for 300 runs_only wiki alpha || fail 'wiki does not fail over'
finish
