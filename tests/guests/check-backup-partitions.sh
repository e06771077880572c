#!/bin/bash
# As with xen-tools, each file system is a disk of its own that the guest sees as
# a partition: xvda2 is the root, and xvda3 is /home in its fstab. `backup get`
# finds a file by the guest's path. It needs libguestfs.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/storage.sh
export LIBGUESTFS_BACKEND_SETTINGS=force_tcg LIBGUESTFS_CACHEDIR=/var/tmp

mkdir -p "$tmp"/root/{bin,etc,home} "$tmp/home/shared"
echo 12.0 >"$tmp/root/etc/debian_version"
printf '%s\n' '/dev/xvda2 / ext4 defaults 0 1' '/dev/xvda3 /home ext4 defaults 0 2' >"$tmp/root/etc/fstab"
echo kept >"$tmp/home/shared/notes"
for disk in root home; do mke2fs -qF -t ext4 -d "$tmp/$disk" "$tmp/raw/$disk.img" 4M >/dev/null; done
guest alpha db
echo "disk = [ 'file:$tmp/raw/root.img,xvda2,w', 'file:$tmp/raw/home.img,xvda3,w' ]" >>"$tmp/alpha/etc/db.cfg"
configure "storage = { backup_store = \"$tmp/store\"; };"
deck 0 c backup create db
deck 0 c backup get db /home/shared --to "$tmp/got"
[ $bad != 0 ] || says got/shared/notes '^kept$'
exit $bad
