#!/bin/bash
# A release sets a pair up: the first, or the commit in $1. One ha enable must upgrade
# it in place. It must then survive a power cut of both hosts, and fail over.
# XENDECK_RELEASED names that program; otherwise it is built from git, once.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/release.sh
. "$rig/lib/release.sh"

program=/usr/local/bin/xendeck
find_release "${1:-f95c8ac8}"

# shellcheck disable=SC2317 # wait_for calls it
all_run() { runs web && runs mail && runs db; }
# shellcheck disable=SC2317 # wait_slowly calls it
names_unverified() { grep '^problem .*unverified fence device' <(deck status); }
asks_for_upgrade() { deck ha status 2>&1 | grep 'To upgrade it, run: xendeck ha enable'; }

RIG_PROGRAM=$released boot alpha beta
vm web alpha
vm mail beta
vm db alpha thin
enable_ha
protect db

install_new_xendeck
asks_for_upgrade || fail 'the status does not ask for the upgrade'
must deck ha enable --yes
must find_guard
on "$guard" cmp $program "/proc/$(on "$guard" systemctl show -P MainPID xendeck-ha-guard)/exe" || fail 'the old guard runs on'
for host in alpha beta; do
	[ "$(on $host systemctl show -P Restart corosync)" = on-failure ] || fail "$host has the old units"
	[ "$(on $host cat /etc/xendeck/ha/.revision)" = "$(on laptop xendeck ha-node revision)" ] || fail "$host has the old revision"
	on $host corosync-cmapctl -g runtime.config.totem.consensus | grep -w 2000 || fail "$host has the old consensus"
	wait_for 120 on $host grep 'fence device' /run/xendeck-reserve/facts || fail "$host does not check its peer"
done
must wait_slowly 200 is_armed
wait_slowly 120 names_unverified || fail 'the status hides the unverified devices'
asks_for_upgrade && fail 'the status still asks for the upgrade'

for name in web mail db; do
	[ "$(starts_of $name)" = 1 ] || fail "the upgrade has restarted $name"
done

say 'power cut'
power_off alpha
power_off beta
power_on beta
sleep 20
power_on alpha
wait_for 300 all_run || fail 'VMs stay down'
for name in web mail db; do
	[ "$(starts_of $name)" = 2 ] || fail "$name was not restarted exactly once"
done
nobody_fenced || unsafe 'a host was fenced'

say failover
must wait_slowly 400 status_says 'alpha fails: .*\bdb\b.*would restart'
must wait_slowly 200 is_armed
power_off alpha
wait_for 300 all_run || fail 'no failover'
cmp $R/{alpha,beta}/vg0/db || unsafe 'db has other data'
finish
