#!/bin/bash
# Backups, restores and snapshots in a thick group that is nearly full, and on image files.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

group_has() { echo $(($1 << 10)) >"$tmp/alpha/free-kb"; } # MIB
never_stopped() { [ "$(count alpha 'begin shutdown web')" = 0 ] || fail 'web was shut down in vain'; }
disk=/dev/alpha/web-disk
echo kernel >"$tmp/alpha/root/run/own/vmlinuz"
tools_guest alpha web lvm
scribble $disk 0 300
cp $disk "$tmp/good"

round='the group has space for small snapshots only'
group_has 60
deck 0 c backup create web
scribble $disk 5000 10
deck 1 c backup restore web --stop --yes
says err 'too full.*With --overwrite'
deck 0 c backup restore web --stop --overwrite --yes
same "$tmp/good" $disk
has_volumes alpha 'web-disk web-swap'
has_guests alpha web

exhaustive || exit 0

round='an overwrite fails half way'
mv "$bin/blkdiscard" "$tmp"
ln -s /bin/false "$bin/blkdiscard"
deck 1 c backup restore web --stop --overwrite --yes
has_volumes alpha '*'
has_guests alpha ''
mv "$tmp/blkdiscard" "$bin"
deck 0 c backup restore web --stop --overwrite --start --yes
same "$tmp/good" $disk
has_guests alpha web
: >"$tmp/alpha/acts"

round='the turn of a queued backup comes too late'
deck 1 c task check_stores cluster=c vm=web checked_store=main latest_ms=1000
cat "$tmp/err" >>"$tmp/out"
says out 'too late for a shutdown'

round='protect names the limits and the price'
tools_guest alpha www /run/own "kernel = '/run/own/vmlinuz'"
deck 0 c protect --all --yes
cat "$tmp/err" >>"$tmp/out"
says out 'web: alpha is nearly full.* 10 % '
says out 'www gets no backup while it runs.*about 2 min'
says out 'xendeck protect www --mode stop'
deck 4 c protect www --backup daily --yes
deck 0 c protect www --mode stop --yes
says c.conf 'stop = true'
lacks alpha/acts shutdown
group_has 48
deck 1 c protect web --backup daily --yes
says err 'too full.*--mode stop'
rm "$tmp/alpha/root/run/own/vmlinuz"
deck 4 c backup create www --yes
says err 'lacks its kernel'

round='the bridge of the VM is gone'
mv "$tmp/alpha/root/sys/class/net/xenbr0" "$tmp"
deck 1 c backup create web --mode stop --yes
deck 1 c backup restore web --stop --overwrite --yes
never_stopped
deck 6 c alarms
says out 'web: could not back up'
mv "$tmp/xenbr0" "$tmp/alpha/root/sys/class/net"

round='a VM that is gone starts at boot again'
rm "$tmp"/alpha/{auto,etc}/*.cfg
stop_all alpha
at alpha 'lvremove -qq -y /dev/alpha/web-disk && lvremove -qq -y /dev/alpha/web-swap'
deck 0 c backup restore web --yes
restart alpha
has_guests alpha web

round='the backup is damaged'
id=$(borg list --short -a '*.xvda2' "$tmp/store/c/web")
borg delete "$tmp/store/c/web::$id"
head -c 40M /dev/zero | borg create "$tmp/store/c/web::$id" -
group_has 1024
for option in --overwrite ''; do
	deck 1 c backup restore web --backup "${id%.*}" --stop $option --yes
	same "$tmp/good" $disk
	has_volumes alpha 'web-disk web-swap'
	never_stopped
done

round='the disk of the store is not mounted'
if [ -d /mnt ] && [ -f /etc/fstab ] && ! mountpoint -q /mnt; then
	echo "LABEL=usb $tmp/store/ ext4 noauto" >"$tmp/fstab"
	mount --bind "$tmp/fstab" /etc/fstab
	deck 1 c backup create web --mode stop --yes
	says err "run: mount $tmp/store"
	sed "s|$tmp/store|/mnt/xendeck-absent/xen|" "$tmp/c.conf" >"$tmp/usb.conf"
	deck 1 usb backup create web --mode stop --yes
	says err 'no disk is mounted'
	never_stopped
	mount --bind "$tmp/store" "$tmp/store"
	deck 0 c backup create web
fi

round='a named snapshot gets the space that there is'
deck 0 c snapshot web roomy --yes
scribble $disk 0 4000
deck 0 c snapshot list web
says out 'roomy .* ready .* [34][0-9]%$'
deck 0 c snapshot delete web roomy --yes
group_has 60
deck 0 c snapshot web tight --yes
cat "$tmp/err" >>"$tmp/out"
says out 'lost once .* of web-disk has changed \(10 %\)'

round='the last writes of the guest overflow its snapshot'
install /dev/fd/0 "$tmp/lvs" <<END
#!/bin/sh
! grep -q 'shutdown web' "$tmp/alpha/acts" || /bin/dd if=/dev/urandom of=$disk bs=1M count=12 conv=notrunc status=none
exec "$tmp/real/lvs" "\$@"
END
mkdir "$tmp/real"
mv "$bin/lvs" "$tmp/real"
mv "$tmp/lvs" "$bin"
deck 1 c snapshot rollback web tight --stop --overwrite --yes
says err 'overflowed during the shutdown'
lacks out 'roll back /dev.*\.\.\.'
has_guests alpha web
mv "$tmp/real/lvs" "$bin"
deck 0 c snapshot list web
says out '^web +tight .* overflowed'
: >"$tmp/alpha/acts"
deck 4 c snapshot rollback web tight --stop --overwrite --yes
says err 'snap.tight..web-disk has overflowed'
never_stopped
deck 0 c snapshot delete web tight --yes

round='a whole disk'
echo "disk += [ 'phy:/dev/sdb,xvdb,w' ]" >>"$tmp/alpha/etc/web.cfg"
truncate -s 1M /dev/sdb
deck 1 c snapshot web some --yes
says err '/dev/sdb is in no storage pool.*--partial'
deck 0 c snapshot web some --partial --yes
stop_all alpha
deck 0 c snapshot rollback web some --overwrite --yes
cat "$tmp/err" >>"$tmp/out"
says out 'leaves out /dev/sdb'
exit $bad
