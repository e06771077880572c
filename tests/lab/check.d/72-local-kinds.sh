# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: there and back with disks on thick LVM, thin LVM, ZFS and the
# shared group; an HVM guest; and a warm move of a PV guest.
guests='check-mixed check-hvm check-warm'
cleanup() {
	xendeck_done
	on beta 'lvchange -qq -an vgs/check-mixed'
	on alpha 'lvremove -qq -y vgs/check-mixed'
	for h in alpha beta; do
		on $h 'zpool destroy tank; rm -f /var/z.img /etc/xen/deleted.check-*; udevadm control --exit'
		drop_group $h vgl
	done
}

prepare() {
	on "$1" 'tar -C / --keep-directory-symlink -x' <"$zfs"
	udev_start "$1"
	on "$1" 'ldconfig; depmod; modprobe zfs zfs_arc_max=67108864; truncate -s 300M /var/z.img; zpool create -m none tank /var/z.img'
	local_group "$1" vgl
	on "$1" 'lvcreate -qq -T -L 128M vgl/pool'
}

zfs=$("$lab_dir/zfs")
prepare alpha &
preparing=$!
prepare beta
wait "$preparing"
xendeck_ready
sed -i 's/name = "lab";/& max_downtime = "120 s";/' "$conf"
echo 'pools = ( { type = "zfs"; location = "tank"; } ); storage = { snapshot_percent = 100; };' >>"$conf"
on alpha 'for v in thick hvm warm; do lvcreate -qq -L 32M -n $v vgl; done; lvcreate -qq -V 32M -T vgl/pool -n thin
    zfs create -s -V 1G tank/zvol; lvcreate -qq -y -L 32M -n check-mixed vgs; udevadm settle
    echo last | dd of=/dev/zvol/tank/zvol bs=4096 seek=262143 conv=sync,fsync status=none
    dd if=/dev/zero of=/dev/vgs/check-mixed bs=1M count=16 oflag=direct status=none'
disks=(/dev/vgl/thick /dev/vgl/thin /dev/zvol/tank/zvol /dev/vgs/check-mixed)

check "a guest writes to four kinds of disk" writer_start alpha check-mixed 10.77.0.142 pvh "${disks[@]}"
check "it migrates" ends 0 'purge check-mixed-moved' xd migrate check-mixed --to beta --with-disks --yes
check "runs once" only_on beta alpha check-mixed
check "and has every record on each disk" records_whole 10.77.0.142 beta "${disks[@]}"
check "its sparse zvol has its last block" says ^last on beta "tail -c 4096 /dev/zvol/tank/zvol | head -c 5"
check "its thin volume is thin again" says pool on beta lvs --noheadings -o pool_lv vgl/thin
check "it migrates back, through the console" ends 0 'purge check-mixed-moved2' \
    xd migrate check-mixed --to alpha --with-disks --via-console --yes
check "runs once" only_on alpha beta check-mixed
check "and has every record on each disk" records_whole 10.77.0.142 alpha "${disks[@]}"
drop_guest alpha check-mixed
check "the old disks are purged" ends 0 . xd purge check-mixed-moved --yes

check "an HVM guest writes" writer_start alpha check-hvm 10.77.0.143 hvm /dev/vgl/hvm
check "it migrates" ends 0 'purge check-hvm-moved' xd migrate check-hvm --to beta --with-disks --yes
check "with every record" records_whole 10.77.0.143 beta /dev/vgl/hvm
drop_guest beta check-hvm

check "a PV guest writes" writer_start alpha check-warm 10.77.0.144 pv /dev/vgl/warm
eventually 60 has_written 10.77.0.144
check "it moves with a shutdown" ends 0 'check-warm runs on beta' xd move check-warm --to beta --with-disks --yes
check "its last record is the source's" [ "$(on alpha 'cat /dev/vgl/deleted.check-warm-moved.*..warm | cksum')" = "$(on beta cksum '</dev/vgl/warm')" ]
check "it writes on" writer_resume beta check-warm 10.77.0.144
eventually 60 has_written 10.77.0.144
check "it moves to another pool" ends 0 'check-warm runs on beta' xd move check-warm --pool tank --yes
check "and writes on" writer_resume beta check-warm 10.77.0.144
check "with every record" records_whole 10.77.0.144 beta /dev/zvol/tank/check-warm-xvda
check "no snapshot is left" leaves_nothing xdtmp
for h in alpha beta; do check "nor on $h's ZFS" not says 'xdtmp|@' on $h zfs list -t all; done
