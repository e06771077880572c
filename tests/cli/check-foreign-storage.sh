#!/bin/bash
# Storage that other tools have made: a mapping that is no LV, and ZFS snapshots of a disk.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

mkdir -p /dev/{mapper,zvol/tank} "$tmp/alpha/tank"
ln -s "$PWD/tests/fixtures/storage/zfs" "$bin"
thin_hosts=alpha configure 'pools = ( { type = "zfs"; location = "tank"; } );'
define() { guest alpha "$1" && echo "disk = [ 'phy:$2,xvda,w' ]" >>"$tmp/alpha/etc/$1.cfg"; } # NAME DISK

round='LUKS, with the name that the LV work_crypt of the group alpha would have'
device=/dev/dm-77 mapping=/dev/mapper/alpha-work_crypt
truncate -s 4M $device
scribble $device 0 8
cp $device "$tmp/good"
ln -s $device $mapping
define work $mapping
at alpha xl create -q etc/work.cfg
deck 4 c backup create work --yes
says err "$mapping has no safe snapshot"

mv "$bin/dd" "$tmp"
printf '#!/bin/sh\necho "dd: error reading: Input/output error" >&2\nexit 1\n' | install /dev/fd/0 "$bin/dd"
deck 1 c backup create work --mode stop --yes
says err 'Input/output error'
[ "$(count alpha 'begin shutdown work')" = 0 ] || fail 'work was shut down in vain'
mv "$tmp/dd" "$bin"
deck 0 c backup create work --mode stop --yes

scribble $device 4 600
define twin /dev/mapper//alpha-work_crypt
deck 4 c backup restore work --stop --overwrite --yes
says err 'twin uses'
rm "$tmp/alpha/etc/twin.cfg"
deck 0 c backup restore work --stop --overwrite --yes
same $device "$tmp/good"
has_volumes alpha '*'

round='a zvol with automatic snapshots'
at alpha zfs create -s -V 4096K tank/web-disk
at alpha zfs snapshot tank/web-disk@{daily,weekly}
define web /dev/zvol/tank/web-disk
deck 0 c backup create web
deck 4 c backup restore web --overwrite --yes
says err 'ZFS snapshots of another tool, such as tank/web-disk@daily'
deck 0 c delete web --yes
deck 0 c purge web --dry-run
for snapshot in daily weekly; do says err "its ZFS snapshot deleted.web-deleted.[0-9TZ]*..web-disk@$snapshot"; done
says out 'remove 2 ZFS snapshots and /dev/zvol/tank/deleted.web-deleted.[0-9TZ]*..web-disk'
deck 0 c purge web --yes
has_volumes zvol/tank '*'
exit "$bad"
