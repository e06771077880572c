#!/bin/bash
# A restart that is only a means brings the VM back as it ran, or is refused first.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

never_stopped() { [ "$(count alpha "begin shutdown $1")" = 0 ] || fail "$1 was shut down in vain"; }
thin_hosts=alpha configure
at alpha 'DISK_SIZE=4M xen-create-image web lvm && xl create etc/web.cfg' || fail 'no guest'

round='a disk was attached by hand'
at alpha 'lvcreate -qq -y -L 4M -n data alpha && xl block-attach 1 phy:/dev/alpha/data,xvdb,w'
deck 4 c backup create web --mode stop --yes
says err 'would come back without its disk /dev/alpha/data'
never_stopped web
at alpha xl block-detach 1 xvdb

round='a device in no pool is overwritten in place'
truncate -s 2M /dev/sdb && scribble /dev/sdb 0 4 && cp /dev/sdb "$tmp/good"
guest alpha whole
echo "disk = [ 'phy:/dev/sdb,xvda,w' ]" >>"$tmp/alpha/etc/whole.cfg"
deck 0 c backup create whole
at alpha xl create etc/whole.cfg
truncate -s 1M /dev/sdb
deck 1 c backup restore whole --stop --overwrite --yes
says err 'the backup needs'
never_stopped whole
scribble /dev/sdb 0 512
deck 0 c backup restore whole --stop --overwrite --yes
same "$tmp/good" /dev/sdb
has_guests alpha 'web whole'

round='nothing else may use that device'
deck 1 c backup restore whole --stop --yes
says err 'writes the backup over it'
sed s/whole/twin/ "$tmp/alpha/etc/whole.cfg" >"$tmp/alpha/etc/twin.cfg"
deck 4 c backup restore whole --stop --overwrite --yes
rm "$tmp/alpha/etc/twin.cfg"
exhaustive || exit 0

round='a backup is cancelled during the shutdown'
echo 2 >"$tmp/alpha/slow.stop"
begin -c "$tmp/c.conf" backup create web --mode stop --yes
is_stopping() { [ "$(count alpha 'end shutdown web')" = 1 ]; }
until_true 600 is_stopping || fail 'no shutdown'
kill -INT "$pid"
ends 1
has_guests alpha 'web whole'
[ "$(count alpha 'end create web')" = 2 ] || fail 'web was not started again'
echo 0 >"$tmp/alpha/slow.stop"

round='a rollback changes nothing'
deck 0 c snapshot web before --yes
mv "$bin/lvconvert" "$tmp" && ln -s /bin/false "$bin/lvconvert"
deck 1 c snapshot rollback web before --stop --yes
has_guests alpha 'web whole'

round='ZFS has a newer snapshot'
mkdir -p /dev/zvol/tank "$tmp/alpha/tank"
for tool in zfs zpool; do ln -s "$PWD/tests/fixtures/storage/zfs" "$bin/$tool"; done
guest alpha zed
echo "disk = [ 'phy:/dev/zvol/tank/zed,xvda,w' ]" >>"$tmp/alpha/etc/zed.cfg"
at alpha 'zfs create -s -V 4096K tank/zed && xl create etc/zed.cfg'
deck 1 c snapshot zed before --yes
says err 'type = "zfs"; location = "tank"'
thin_hosts=alpha configure 'pools = ( { type = "zfs"; location = "tank"; } );'
deck 0 c snapshot zed before --yes
at alpha zfs snapshot tank/zed@hourly
deck 0 c snapshot rollback zed before --stop --yes
at alpha 'zfs list -H -d 2 -t snapshot -s name -o name tank' >"$tmp/kept"
says kept '^tank/deleted.zed-undone.*@hourly$'
at alpha 'zfs create -s -V 4096K tank/spare'
deck 0 c volume snapshot spare before --yes
at alpha zfs snapshot tank/spare@hourly
deck 1 c volume rollback spare before --overwrite --yes
says err 'tank/spare@hourly'
at alpha zfs destroy tank/spare@hourly
deck 0 c volume rollback spare before --overwrite --yes
exit $bad
