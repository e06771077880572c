# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: a running guest is rewound, replicated, undone and purged, on thin LVM on
# alpha and on ZFS on beta. Each has its replica on the other. The guest leaves its disk alone;
# dom0 writes it. CASES names one of them: thin or zfs.
guests='back-thin back-zfs'
cleanup() {
	xendeck_done
	drop_records
	drop_group alpha vgl
	on beta 'zpool destroy tank; rm /var/z.img; udevadm control --exit'
}

scribble() { on "$host" "dd if=/dev/urandom of=$disk bs=64K seek=$1 count=$2 iflag=fullblock oflag=direct conv=fsync status=none"; } # BLOCK COUNT
sum_of() { on "$1" "dd if=$2 iflag=direct bs=1M status=none | cksum"; }
holds() { [ "$(sum_of "$host" "$disk")" = "$1" ] && guest_runs "$host" "$vm"; } # SUM
goes_back() { ends 0 "$1" xd rewind "$vm" "${@:3}" --yes && holds "$2"; } # REGEX SUM OPTION...
round() { # REGEX SUM
	ends 0 "$1" xd replicate "$vm" --to "$peer" --pool "$peer_pool" && [ "$(sum_of "$peer" "$replica")" = "$2" ]
}
back_up() { # REGEX SUM
	rm -f "$tmp/image"
	ends 0 "$1" xd backup create "$vm" && xd backup extract "$vm" --to "$tmp/image" && [ "$(cksum <"$tmp/image")" = "$2" ]
}
purge() { ends 0 removed xd purge --all --yes && holds "$1" && not says 'deleted|xdtmp' on "$host" "ls ${disk%/*}"; } # SUM

run_case() {
	local first early late
	scribble 0 96
	early=$(sum_of "$host" "$disk")
	check "$kind: a guest runs" lab guest "$host" "$vm" --memory 88 --tick 0 --extra "disk = [ '$disk,raw,xvda,rw' ]"
	check "$kind: it is backed up" ends 0 'read all of xvda' xd backup create "$vm"
	first=$(xd backup list "$vm" | grep -oE '[0-9]{8}T[0-9]{6}Z')
	scribble 17 1
	scribble 128 32
	on "$host" "blkdiscard -f -o 3M -l 1M $disk 2>/dev/null"
	check "$kind: it writes and trims, and is backed up again" ends 0 'read the changed' xd backup create "$vm"
	scribble 0 1
	late=$(sum_of "$host" "$disk")
	check "$kind: it is replicated" round 'sent' "$late"

	check "$kind: it is rewound by its changes" goes_back 'fetched the changed 2M of xvda' "$early" --to "$first"
	check "$kind: the replica follows" round 'sent [1-5](\.[0-9])?M' "$early"
	check "$kind: that is undone" goes_back . "$late" --undo
	check "$kind: the replica follows again" round 'sent [1-5](\.[0-9])?M' "$late"

	# The disk is now a clone of a base that the next backup removes, and then of a purged disk.
	check "$kind: it is rewound again" goes_back 'fetched the changed 2M of xvda' "$early" --to "$first"
	check "$kind: the next backup reads only that change" back_up 'read the changed [45]M' "$early"
	check "$kind: the other disks are purged" purge "$early"
	scribble 40 1
	late=$(sum_of "$host" "$disk")
	check "$kind: a further backup is right" back_up 'read the changed 1M' "$late"
	check "$kind: and so is a further round" round 'sent' "$late"
	drop_guest "$host" "$vm"
}

pool_ready beta zfs &
preparing=$!
pool_ready alpha thin
wait "$preparing"
xendeck_ready
echo 'pools = ( { type = "zfs"; location = "tank"; } );' >>"$conf"
for kind in ${CASES:-thin zfs}; do
	vm=back-$kind
	if [ "$kind" = zfs ]; then
		host=beta peer=alpha peer_pool=vgl/pool disk=/dev/zvol/tank/zfs replica=/dev/vgl/replica.$vm..zfs
		on beta 'zfs create -s -V 16M tank/zfs; udevadm settle'
	else
		host=alpha peer=beta peer_pool=tank disk=/dev/vgl/thin replica=/dev/zvol/tank/replica.$vm..thin
		on alpha 'lvcreate -qq -V 16M -T vgl/pool -n thin'
	fi
	run_case
done
