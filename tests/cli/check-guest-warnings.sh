#!/bin/bash
# What a step could not do inside a guest reaches the operator.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

pack() { mke2fs -qF -t ext4 -d "$tmp/tree" "${@:2}" "$tmp/$1" 4M >/dev/null; } # FILE OPTION...

# It uses DHCP, and has its /var on another disk.
mkdir -p "$tmp/tree/etc/network"
install -D /dev/null "$tmp/tree/sbin/ifup"
printf '%s\n' 'auto eth0' 'iface eth0 inet dhcp' >"$tmp/tree/etc/network/interfaces"
printf '%s\n' '/dev/xvda / ext4 defaults' '/dev/xvdb /var ext4 defaults' >"$tmp/tree/etc/fstab"
pack raw/old-disk.img
guest alpha old
printf '%s\n' "disk = [ '$tmp/raw/old-disk.img,raw,xvda,w' ]" "vif = [ '' ]" >>"$tmp/alpha/etc/old.cfg"
deck 0 c clone old one -i 192.0.2.8/24 --no-start --yes
in_order '^warning: .*separate /var' '^warning: .*no IPv4 gateway' '^warning: no name server' '^wrote the network'

# A step that fails has its say too, and its error is printed once.
mkdir "$tmp/tree/etc/hosts"
pack raw/old-disk.img
deck 1 c clone old two -i 192.0.2.9/24 --no-start --yes
says err '^warning: .*separate /var'
lacks err '^cannot read /etc/hosts'
says err '^xendeck: .*cannot read /etc/hosts'
rmdir "$tmp/tree/etc/hosts"

# In the snapshot of a running VM, a bitmap may be newer than its checksum.
pack raw/old-disk.img -O metadata_csum
printf '%s\n' 'set_bg 0 block_bitmap_csum 1' 'set_bg 0 checksum calc' | debugfs -w -f - "$tmp/raw/old-disk.img" >/dev/null 2>&1
deck 0 c clone old live -i 192.0.2.11/24 --no-start --yes
says out '^wrote the network'

printf '%s\n' 'LABEL=my\040data /srv ext4 defaults' 'PARTUUID=ab-01 /opt ext4 defaults' >"$tmp/tree/etc/fstab"
truncate -s 6M "$tmp/disk.img"
echo 2048,8192,L | sfdisk -q --no-tell-kernel --no-reread "$tmp/disk.img"
printf GRUB | dd of="$tmp/disk.img" conv=notrunc status=none
pack disk.img -E offset=1048576
deck 0 c import "$tmp/disk.img" three -i 192.0.2.10/24 --gateway 192.0.2.1 --dns 192.0.2.1 --pool raw --no-start
says out '^warning: cannot check LABEL=my.040data \(/srv'
debugfs -R 'cat /etc/fstab' "$tmp/raw/three-root.img?offset=1048576" 2>/dev/null |
    grep -qx 'PARTUUID=ab-01 /opt ext4 defaults,nofail' || fail 'the guest waits for a partition that it lacks'
lacks out '^warning: .*(gateway|name server)'
exit $bad
