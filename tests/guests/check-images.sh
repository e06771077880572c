#!/bin/bash
# Debian's and Ubuntu's layouts, through libguestfs. Its kernel numbers the disks by
# chance, so one disk grows ten times.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/guestdisk.sh
. tests/lib/guestdisk.sh
# shellcheck source=tests/lib/images.sh
. tests/lib/images.sh
network=(address=192.0.2.30/24 gateway=192.0.2.1 default_dns=192.0.2.53)

round="Ubuntu's server"
ubuntu_server
prepare 0 setup=import kb=307200 "${network[@]}"
lacks out '^warning'
inspect <<X
mount /dev/ubuntu-vg/ubuntu-lv /
cat /etc/hostname
cat /etc/netplan/50-xendeck.yaml
df-h
X
in_order '^shop$' 192.0.2.53 'ubuntu--lv +2[0-9]{2}M'

round="Ubuntu's cloud image"
ubuntu_cloud
prepare 0 setup=cloud-init kb=65536
says out '^fixed /boot/grub/grub.cfg'
lacks out '^(warning|grew)'

debian_cloud
for round in {1..10}; do
	prepare 0 setup=import kb=65536 "${network[@]}"
	lacks out '^warning'
	dumpe2fs -h "$result?offset=$root_offset" >"$tmp/out" 2>&1
	says out '^Block count: +52224$'
done
exit $bad
