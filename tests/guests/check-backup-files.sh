#!/bin/bash
# Single files from XFS on LVM, NTFS and an ext4 that was not unmounted.
# It needs guestfish.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh
export LIBGUESTFS_BACKEND_SETTINGS=force_tcg

head -c 20M /dev/urandom >"$tmp/random"
truncate -s 340M "$tmp/raw/root.img"
truncate -s 16M "$tmp/raw/"{home,windows}.img
# The last write is only in the journal, as in the snapshot of a running VM.
guestfish --format=raw -a "$tmp/raw/root.img" -a "$tmp/raw/home.img" -a "$tmp/raw/windows.img" <<-END || fail guestfish
	run
	part-disk /dev/sda mbr
	pvcreate /dev/sda1
	vgcreate vg /dev/sda1
	lvcreate root vg 320
	mkfs xfs /dev/vg/root
	mkfs ext4 /dev/sdb
	part-disk /dev/sdc mbr
	mkfs ntfs /dev/sdc1
	mount /dev/sdc1 /
	mkdir /Users
	write /Users/Bär.txt ntfs
	mkfifo 0600 /Users/system
	mkdir /Users/$(printf '長%.0s' {1..90})
	umount-all
	mount /dev/vg/root /
	mkdir /bin
	mkdir /etc
	mkdir /home
	mkdir /lost
	mkdir /unknown
	mkdir /bound
	write /etc/debian_version 12.0
	write /etc/fstab "/dev/mapper/vg-root / xfs\n/dev/xvdc /home ext4\nUUID=0 /unknown ext4\n/dev/xvdf1 /lost ext4\n/etc /bound none bind\n"
	ln-s /home/ann /etc/ann
	mkfifo 0600 /etc/pipe
	upload $tmp/random /random
	mount /dev/sdb /home
	mkdir /home/ann
	write /home/ann/letter journal
	debug sh "sync -f /sysroot; sync /sysroot/home/ann/letter; sync /sysroot/home"
	!cp $tmp/raw/home.img $tmp/dirty.img
END
mv "$tmp/dirty.img" "$tmp/raw/home.img"
dumpe2fs -h "$tmp/raw/home.img" 2>&1 | grep -q needs_recovery || fail 'the journal is clean'
guest alpha db
echo "disk = [ '$tmp/raw/root.img,raw,xvda,rw', '$tmp/raw/home.img,raw,xvdc,rw', '$tmp/raw/windows.img,raw,xvdd,rw' ]" >>"$tmp/alpha/etc/db.cfg"
echo secret >"$tmp/secret"
configure "storage = { backup_store = \"$tmp/store\"; backup_passphrase_file = \"secret\"; };"
deck 0 c backup create db

deck 0 c backup ls db
in_order ' @xvdd1 ' ' etc ' ' home ' '20.*M .* random '
deck 1 c backup get db /@xvdd1/Users --to "$tmp/got"
says err 'it has 2 files, but lacks 1 '
says err '^missing: '
says got/Users/Bär.txt '^ntfs$'
[ "$(stat -c '%F %a' "$tmp/got/Users/system")" = 'regular empty file 600' ] || fail 'an empty system file is lost'
deck 1 c backup get db / --to "$tmp/got"
says err 'root is incomplete'
cmp "$tmp/random" "$tmp/got/root/random" || fail 'the file differs'
says got/root/home/ann/letter '^journal$'
for point in lost unknown bound; do
	[ ! -e "$tmp/got/root/$point" ] || fail "the mount point $point passes for an empty directory"
done
deck 0 c backup ls db /etc/ann
says out ' letter '
deck 1 c backup ls db /etc/none
says err 'the backup has no /etc/none'
exit $bad
