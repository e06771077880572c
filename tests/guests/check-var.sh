#!/bin/bash
# A clone gets a new identity in its separate /var too. Its /usr/local comes first on the disk.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh
export LIBGUESTFS_CACHEDIR=/var/tmp

inside() { debugfs -R "$2" "$tmp/raw/twin-disk.img?offset=$(($1 << 20))" >"$tmp/out" 2>/dev/null; } # MIB COMMAND
fill() { mke2fs -qF -t ext4 -d "$tmp/$2" -E offset=$(($1 << 20)) "$tmp/raw/old-disk.img" 4M >/dev/null; } # MIB TREE

mkdir -p "$tmp"/{local/etc,root/{etc,var},var/lib/{dbus,dhcp}}
printf '%s\n' '/dev/xvda2 / ext4 defaults' '/dev/xvda3 /var ext4 defaults' >"$tmp/root/etc/fstab"
echo old | tee "$tmp"/var/lib/{dbus/machine-id,dhcp/dhclient.leases} >/dev/null
install -D /dev/null "$tmp/root/sbin/ifup"
install -D /dev/null "$tmp/root/etc/network/interfaces"
truncate -s 14M "$tmp/raw/old-disk.img"
printf '%s,8192,L\n' 2048 10240 18432 | sfdisk -q "$tmp/raw/old-disk.img"
fill 1 local && fill 5 root && fill 9 var
guest alpha old
printf '%s\n' "disk = [ '$tmp/raw/old-disk.img,raw,xvda,w' ]" "vif = [ '' ]" >>"$tmp/alpha/etc/old.cfg"

mkdir "$tmp/lib" && touch "$tmp/lib/libguestfs.so.0"
LD_LIBRARY_PATH=$tmp/lib deck 0 c clone old half --no-start --yes
says out '^warning: .*separate /var'

deck 0 c clone old twin --no-start --yes
lacks out 'separate /var'
inside 5 'cat /etc/hostname' && says out '^twin$'
inside 9 'stat /lib/dbus/machine-id' && says out 'dest: "/etc/machine-id"'
inside 9 'ls /lib/dhcp' && lacks out leases
exit $bad
