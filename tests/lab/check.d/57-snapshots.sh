# shellcheck shell=bash disable=SC2034,SC2154
# On thin LVM: two snapshots of a running guest with two disks, maintenance there and
# back, and a rollback to each in turn. The guest leaves its disks alone; dom0 writes them.
guests=check-snap
cleanup() {
	xendeck_done
	drop_records
	for h in alpha beta; do
		on $h 'rm -f /etc/xen/deleted.check-*'
		drop_group $h vgl
	done
}

write() { on "$1" "for d in a b; do echo $2 | dd of=/dev/vgl/\$d bs=4K conv=sync,fsync oflag=direct status=none; done"; } # HOST WORD
holds() { # HOST WORD [PREFIX]
	[ "$(on "$1" "for d in a b; do dd if=/dev/vgl/${3:-}\$d bs=4K count=1 iflag=direct status=none; done" | tr -d '\0\n')" = "$2$2" ]
}

pool_ready alpha thin &
preparing=$!
pool_ready beta thin
wait "$preparing"
xendeck_ready
sed -i 's/name = "lab";/& max_downtime = "120 s";/' "$conf"
on alpha 'lvcreate -qq -V 4M -T vgl/pool -n a; lvcreate -qq -V 4M -T vgl/pool -n b'
check "a guest has two thin disks" lab guest alpha check-snap --type pvh --memory 88 --tick 0 --ip 10.77.0.141 \
    --extra "disk = [ '/dev/vgl/a,raw,xvda,rw', '/dev/vgl/b,raw,xvdb,rw' ]"
check "and has booted" answers 10.77.0.141
for label in one two; do
	write alpha $label
	check "snapshot $label is of one instant" ends 0 'paused check-snap for' xd snapshot check-snap $label --yes
done
check "it is replicated" ends 0 'to the replica of check-snap on beta' xd replicate check-snap --to beta
check "alpha is emptied" ends 0 'alpha is in maintenance' xd maintenance alpha on --yes
check "the snapshots wait there" ends 0 'check-snap +one .* alpha +VM is away' xd snapshot list
write beta away
check "alpha is in service again" ends 0 'alpha is in service' xd maintenance alpha off --yes
check "and has the guest back" only_on alpha beta check-snap
check "with what was written on beta" holds alpha away
on alpha 'xl destroy check-snap'
for label in one two; do
	check "it is rolled back to $label" ends 0 'The snapshots stay' xd snapshot rollback check-snap $label --yes
	check "on both disks" holds alpha $label
done
check "the next round needs no comparison" ends 0 'to the replica of check-snap on beta$' xd replicate check-snap --to beta
check "and the replica agrees" holds beta two replica.check-snap..
check "the first snapshot is still there" holds alpha one snap.one..
