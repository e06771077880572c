# shellcheck shell=bash disable=SC2016,SC2034,SC2154
# Optional profile: replicas free what their disks free, and they and backups follow a
# growth, on real pools. Each case replicates a stopped VM from alpha to beta. CASES
# names some of them:
#   thin      the default chunks of 64 KiB
#   unzeroed  chunks of 2 MiB that are not zeroed, on both hosts
#   mixed     from the first of these pools to the second
#   zfs       ZFS on both hosts
cases=${CASES:-thin unzeroed mixed zfs}
guests='trim-thin trim-unzeroed trim-mixed trim-zfs'
cleanup() {
	xendeck_done
	for h in alpha beta; do
		drop_group $h vgl
		on $h '[ ! -e /var/z.img ] || { zpool destroy tank; rm /var/z.img; udevadm control --exit; }'
	done
}

scribble() { on "$1" "dd if=/dev/urandom of=$2 bs=64K seek=$3 count=$4 iflag=fullblock oflag=direct conv=fsync status=none"; } # HOST DEVICE BLOCK COUNT
sum_of() { on "$1" "dd if=$2 iflag=direct bs=1M status=none | cksum"; }
agree() { [ "$(sum_of alpha "$disk")" = "$(sum_of beta "$replica")" ]; }
round() { ends "$1" "$2" xd replicate "trim-$kind" --to beta --pool "$pool" "${@:3}" && agree; } # STATUS REGEX [OPTION...]
by_changes() { round 0 'sent .* on beta$' "$@"; }

back_up() { # REGEX: the backup has the disk's content
	rm -f "$tmp/image"
	ends 0 "$1" xd backup create "trim-$kind" && xd backup extract "trim-$kind" --to "$tmp/image" &&
	    [ "$(cksum <"$tmp/image")" = "$(sum_of alpha "$disk")" ]
}
check_backup() { [ "$kind" = mixed ] || check "$kind: $1" back_up "$2"; } # mixed has the disk of thin

used_kb() { # HOST DEVICE
	if [ "$kind" = zfs ]; then
		on "$1" "zpool sync; echo \$((\$(zfs get -Hpo value logicalreferenced ${2#/dev/zvol/}) / 1024))"
	else
		on "$1" "dmsetup status $2" | awk '{ print $4 / 2 }'
	fi
}
is_as_small() {
	local here there
	here=$(used_kb alpha "$disk") there=$(used_kb beta "$replica")
	echo "the disk takes $here KiB, and its replica $there KiB"
	[ "$here" -lt 20480 ] && [ $((there * 10)) -le $((here * 11)) ]
}
is_whole() { [ "$(used_kb beta "$replica")" = "$(($(on beta blockdev --getsize64 "$replica") / 1024))" ]; }
check_size() {
	if [ "$kind" = mixed ]; then
		check "mixed: it has no hole that could uncover old data" is_whole
	else
		check "$kind: $1" is_as_small
	fi
}

has_spared_walk() {
	on beta 'cat /run/xendeck-locks/stamp.*'
	on alpha "test -e /run/xendeck-locks/walk.vgl.$kind" && on beta "test ! -e /run/xendeck-locks/walk.vgl.$kind"
}

prepare_zfs() {
	local preparing
	pool_ready beta zfs &
	preparing=$!
	pool_ready alpha zfs
	wait "$preparing"
	echo 'pools = ( { type = "zfs"; location = "tank"; } );' >>"$conf"
	on alpha 'zfs create -s -V 32M tank/zfs; udevadm settle'
}

# The second pool gets old data, which a wrong hole would show.
prepare_lvm() { # HOST
	local_group "$1" vgl
	on "$1" 'lvcreate -qq -T -L 200M vgl/for-thin; lvcreate -qq -T -L 200M -c 2M -Zn vgl/for-unzeroed
	    lvcreate -qq -V 196M -T vgl/for-unzeroed -n old; yes | dd of=/dev/vgl/old bs=1M count=196 iflag=fullblock oflag=direct status=none
	    lvremove -qq -y vgl/old'
}

run_case() {
	lab guest alpha "trim-$kind" --type pvh --memory 88 --no-start --extra "disk = [ '$disk,raw,xvda,rw' ]"
	scribble alpha "$disk" 0 512
	on alpha "blkdiscard -f -o 28M $disk 2>/dev/null"
	check "$kind: a disk is filled, and replicated" by_changes

	on alpha "blkdiscard -f -o 3140K -l 19M $disk 2>/dev/null"
	scribble alpha "$disk" 161 1
	check "$kind: it is trimmed, and its replica is equal" by_changes
	check_size 'and within 10 % of its size'
	[ "$kind" = zfs ] || check "$kind: only the disk's map was walked" has_spared_walk
	check_backup 'it is backed up' 'read all of xvda'

	if [ "$kind" = zfs ]; then on alpha 'zfs set volsize=40M tank/zfs'; else on alpha "lvresize -qq -L 40M $disk"; fi
	scribble alpha "$disk" 511 2
	scribble alpha "$disk" 577 1
	check "$kind: it grows, and is not compared whole" by_changes
	check_backup 'its next backup reads only the changes' 'read the changed'

	scribble beta "$replica" 200 3
	scribble beta "$replica" 2 1
	check "$kind: writes to the replica are taken back" by_changes
	check_size 'and take no space'

	# As earlier versions left a replica. Its mark must have those zeros too.
	on beta "dd if=/dev/zero of=$replica bs=1M seek=12 count=10 oflag=direct conv=fsync status=none"
	[ "$kind" = zfs ] || on beta "mark=\$(echo /dev/vgl/xdrep.*..$kind); lvremove -qq -y \$mark; lvcreate -qq -s -kn -n \${mark##*/} $replica"
	check "$kind: a swollen replica is compared" by_changes --verify
	check_size 'and shrinks'

	on beta "blkdiscard -f -l 2M $replica 2>/dev/null"
	scribble alpha "$disk" 400 1
	check "$kind: a discard in the replica is noticed, and so is a write to the idle disk" by_changes
}

xendeck_ready
echo 'backups = ( { match = "*"; compare_every = "1 s"; } );' >>"$conf"
prepare_lvm beta &
preparing=$!
prepare_lvm alpha
wait "$preparing"
for kind in $cases; do
	folder=/dev/vgl
	case $kind in
	zfs) prepare_zfs && folder=/dev/zvol/tank pool=tank ;;
	mixed) on alpha 'lvcreate -qq -V 32M -T vgl/for-thin -n mixed' && pool=vgl/for-unzeroed ;;
	*) on alpha "lvcreate -qq -V 32M -T vgl/for-$kind -n $kind" && pool=vgl/for-$kind ;;
	esac
	disk=$folder/$kind replica=$folder/replica.trim-$kind..$kind
	run_case
done
