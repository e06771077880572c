# shellcheck shell=bash disable=SC2034,SC2154
# A guest that keeps writing migrates from thick LVM to another host's thin pool.
# DEFAULT_DOWNTIME=1 keeps the default max_downtime, which a busy machine may exceed.
guests=check-local
cleanup() {
	xendeck_done
	for h in alpha beta; do on $h 'rm -f /etc/xen/deleted.check-*'; done
	drop_group alpha vga
	drop_group beta vgb
}

xendeck_ready
[ -n "${DEFAULT_DOWNTIME:-}" ] || sed -i 's/name = "lab";/& max_downtime = "60 s";/' "$conf"
echo 'storage = { snapshot_percent = 100; };' >>"$conf"
local_group alpha vga
local_group beta vgb
on alpha 'lvcreate -qq -L 32M -n local vga'
on beta 'lvcreate -qq -T -L 128M vgb/pool'
check "a guest writes to a local disk" writer_start alpha check-local 10.77.0.141 pvh /dev/vga/local
check "it migrates" ends 0 'purge check-local-moved' xd migrate check-local --to beta --with-disks --pool vgb/pool --yes
check "it runs once" only_on beta alpha check-local
check "with every record" records_whole 10.77.0.141 beta /dev/vgb/local
check "its definition has followed" on beta 'grep /dev/vgb/local, /etc/xen/check-local.cfg'
check "the old disk is set aside" on alpha '[ ! -e /dev/vga/local ] && [ ! -e /etc/xen/check-local.cfg ] && lvs vga | grep -q "deleted.check-local-moved.*\.\.local"'
check "no snapshot is left" leaves_nothing xdtmp
