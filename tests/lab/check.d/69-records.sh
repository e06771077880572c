# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: the hosts alone know which copy of a writing guest is current. No
# guard runs, and the journal is deleted before each command that must know.
# CASES=failover ends before the old host returns.
guests=check-local
cleanup() {
	kill "${bmcs[@]}"
	lab down
	eventually 60 rm -rf "$tmp"
	lab up --fresh alpha beta
}

fresh() { rm -rf "$tmp/state" && xd "$@"; }
disk=/dev/vgl/local

pool_ready alpha thin &
preparing=$!
pool_ready beta thin
wait "$preparing"
xendeck_ready
ha_ready ''
on alpha 'lvcreate -qq -V 32M -T vgl/pool -n local'
fill alpha $disk
check "a guest writes to a local disk" writer_start alpha check-local 10.77.0.141 pvh $disk
on alpha sync
check "it is replicated" ends 0 'sent .* to the replica of check-local on beta' xd replicate check-local --to beta
replicated=$(seen)
check "and again, by its changes" ends 0 'sent [0-9.]+[KM] to the replica of check-local on beta$' fresh replicate check-local
lost=$(eventually 120 seen)

lab power alpha off
check "alpha loses power, and the replica is still listed" ends 0 'check-local +alpha +beta' fresh replica list
check "it fails over" ends 0 'fail over alpha: 1 VM started' fresh failover alpha --yes
check "it runs on beta" guest_runs beta check-local
check "with every record up to the replica's time" has_records beta $disk "$replicated"
echo "$replicated" >"$tmp/seen-10.77.0.141"
check "it writes on" writer_resume beta check-local 10.77.0.141
[ "${CASES:-}" != failover ] || return 0
check "it is backed up there" ends 0 'read all of xvda' fresh backup create check-local
written=$(eventually 120 seen)
check "it is stopped" ends 0 . xd kill check-local --yes

lab up alpha
pool_ready alpha thin
agent_to alpha
check "alpha returns with its old disk and definition" on alpha "[ -e $disk ] && [ -e /etc/xen/check-local.cfg ]"
check "which do not start" ends 4 'outdated since it failed over to beta' fresh start check-local --on alpha --yes
check "it starts on beta" ends 0 'runs on beta' fresh start check-local --yes
check "replication turns round by the difference" ends 0 'sent [0-9.]+[KM] to the replica of check-local on alpha$' fresh replicate check-local
check "the old copy cannot start" on alpha "[ ! -e $disk ] && [ ! -e /etc/xen/check-local.cfg ]"
check "the replica has what it wrote on beta" has_records alpha /dev/vgl/replica.check-local..local "$written"
check "the lost records are copied" ends 0 . xd volume clone deleted.check-local-lost..local rescued --yes
check "and can be read" has_records alpha /dev/vgl/rescued "$lost"
check "it is deleted" ends 0 . xd kill check-local --yes
check "with its replica" ends 0 'replica of check-local on alpha is deleted' xd delete check-local --yes
check "and purged" ends 0 . xd purge check-local --yes
for h in alpha beta; do
	check "nothing of it is left on $h" not says 'local|xdrep|public' on $h 'ls /dev/vgl /var/lib/xendeck-copies; true'
done
