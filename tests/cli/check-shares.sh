#!/bin/bash
# A share is recognised however it is mounted, and a sick one hurts only its own VMs.
# shellcheck source=tests/lib/nas.sh
. "$(dirname "$0")/../lib/nas.sh"

pool="pools = ( { name = \"nas\"; type = \"dir\"; location = \"$nas\"; } );"
configure "$pool"
for h in alpha beta; do
	printf '%s\n' "nas:/export/xen $nas/ nfs4 nofail 0 0" 'nas:/home /run/own/home nfs4 nofail 0 0' >"$tmp/$h/root/etc/fstab"
done
mount_share alpha
truncate -s 4M "$tmp/export/web.img"
pvh_guest alpha web "file:$nas/web.img"
cp "$tmp"/{alpha,beta}/etc/web.cfg

round='not mounted on beta'
deck 0 c health
says out "alpha +share $nas +(ok|warning) +[0-9]+ % full"
says out "beta +share $nas +critical +.*not mounted.*run: mount $nas"
lacks out home # it holds nothing of ours
cp "$tmp/beta/root/etc/fstab" "$tmp/fstab"
echo "/dev/drbd0 $nas ext4 noauto 0 0" >"$tmp/beta/root/etc/fstab"
deck 0 c health
says out "beta +share $nas +unknown +.*only a DRBD Primary"
cp "$tmp/fstab" "$tmp/beta/root/etc/fstab"
deck 1 c volume create second 4M --pool nas --on beta --yes
says err "cannot use $nas on beta: .*not mounted"
[ -z "$(ls -A "$tmp/beta/root$nas")" ] || fail 'the mount point has a file'
deck 4 c migrate web --to beta --with-disks --dry-run
says err "the share $nas is not mounted on beta"

round='mounted by hand, and then gone'
mkdir -p "$tmp/beta/root/var/lib"
: >"$tmp/beta/root/etc/fstab"
mount_share beta
deck 0 c volume list
unmount_share beta
deck 1 c volume create second 4M --pool nas --on beta --yes
says err 'its share is not mounted'
[ -z "$(ls -A "$tmp/beta/root$nas")" ] || unsafe 'the mount point has a file'
cp "$tmp/fstab" "$tmp/beta/root/etc/fstab"
exhaustive || exit 0

round='an empty pool on the root disk, below /mnt'
mkdir -p "$tmp/mnt/vms"
at alpha "mount -n --bind $tmp/mnt /mnt"
configure 'pools = ( { name = "vms"; type = "dir"; location = "/mnt/vms"; } );'
deck 0 c volume create first 4M --pool vms --on alpha --yes
configure "$pool"

round='not mounted on beta'
deck 6 c status
says out "no listing of $nas on beta"
name='a share that goes after the plan was made'
cat backends/observe/sharemounts.sh backends/pool/host{_lock,_file,}.sh >"$tmp/driver"
! at beta "sh $tmp/driver create $nas/late.img 1024 - raw" 2>"$tmp/err" || fail 'it has made a file'
says err 'not mounted'
round='a mount unit in place of fstab'
: >"$tmp/beta/root/etc/fstab"
printf '%s\n' '[Mount]' What=nas:/export/xen "Where=$nas" Type=nfs4 |
    install -D /dev/fd/0 "$tmp/beta/root/etc/systemd/system/run-own-nas.mount"
deck 1 c volume create second 4M --pool nas --on beta --yes
says err 'not mounted'
deck 0 c health
says out "run: systemctl start $nas"
rm "$tmp"/beta/root/etc/systemd/system/*.mount
mount_share beta

can_migrate() { # ALPHA'S-LINE BETA'S-LINE...
	mounts alpha "$1"
	mounts beta "${@:2}"
	deck 0 c migrate web --to beta --with-disks --dry-run
	lacks out 'copy .*web.img'
}
is_shared() { # the same
	can_migrate "$@"
	deck 0 c plan down alpha
	says out 'web.*beta'
}
truncate -s 0 "$tmp"/{alpha,beta}/root/etc/fstab
round=automount
is_shared "$nfs_line" "systemd-1 $nas autofs rw 0 0" "$nfs_line"
round='alpha is the server'
can_migrate '' "alpha:$nas $nas nfs4 rw 0 0"
deck 0 c evacuate alpha --dry-run
says out 'web.*beta'
"$build/xendeck" -c "$tmp/c.conf" plan down alpha >"$tmp/out" 2>&1 || :
says out 'alpha is the file server'
round='beta is the server'
is_shared "beta:$nas $nas nfs4 rw 0 0" ''
round='OCFS2 under two device names'
is_shared "/dev/sdb1 $nas ocfs2 rw 0 0" "/dev/sdc1 $nas ocfs2 rw 0 0"
round='two names of one server'
is_shared "$nfs_line" "${nfs_line/nas:/files.example:}"
deck 0 c migrate web --to beta --yes
has_guests beta web
deck 0 c migrate web --to alpha --yes

round='two addresses'
other="backup:/export/xen $nas nfs4 rw,addr=192.0.2.6 0 0"
mounts beta "$other"
deck 4 c migrate web --to beta --dry-run
says err 'shared_paths'
deck 4 c migrate web --to beta --with-disks --dry-run
lacks err 'delete'
sed -i "s|name = \"c\";|& shared_paths = [ \"$nas/*\" ];|" "$tmp/c.conf"
is_shared "$nfs_line" "$other"
configure "$pool"

round='a share without reflinks'
if ! cp --reflink=always "$tmp/export/web.img" "$tmp/reflink" 2>/dev/null; then
	configure "$pool backups = ( { match = \"web\"; every = \"daily\"; } );"
	deck 1 c backup create web --yes
	deck 6 c status
	says out 'Next: xendeck protect web --mode stop'
	lacks out 'backup create web'
	deck 0 c protection
	says out 'xendeck protect web --mode stop'
	deck 0 c protect web --mode stop --yes
	deck 0 c backup create web --yes
	configure "$pool"
fi

round='two guest files for one disk'
sed "s/'web'/'rescue'/" "$tmp/alpha/etc/web.cfg" >"$tmp/alpha/etc/rescue.cfg"
deck 4 c backup create rescue --dry-run
says err 'back up web instead'
rm "$tmp/alpha/etc/rescue.cfg"
tools_guest alpha mail lvm
sed 's/^name.*/name = "spare"/' "$tmp/alpha/etc/mail.cfg" >"$tmp/alpha/etc/spare.cfg"
deck 4 c move mail --to beta --with-disks --dry-run
says err 'xendeck delete spare'
deck 0 c delete spare --yes
deck 0 c move mail --to beta --with-disks --dry-run

avoids_beta() { # STATE
	deck 6 c alarms
	says out "health-critical +beta: share $nas"
	deck 4 c migrate web --to beta --dry-run
	says err "the share $nas $1 on beta"
	"$build/xendeck" -c "$tmp/c.conf" plan down alpha >"$tmp/out" 2>&1 || :
	says out "$1"
}
round=read-only
mounts beta "${nfs_line/rw/ro}"
avoids_beta 'is read-only'
mounts beta "$nfs_line"

need fuse
round=stale
break_share beta stale
avoids_beta 'is stale'
deck 1 c volume list
says err "$nas on beta is not listed: .*Stale file handle"
mend_share beta

round='hung, with a VM that reaches it through a link'
ln -s nas "$tmp/beta/root/run/own/images"
truncate -s 4M "$tmp/export/files.img"
pvh_guest beta files file:/run/own/images/files.img
tools_guest beta dns lvm
XENDECK_CLOCK+=' stretch=1'
break_share beta hang
avoids_beta 'does not answer'
deck 6 c status
says out "share $nas: does not answer"
deck 0 c backup create dns --yes
deck 0 c volume create spare 4M --pool beta --on beta --yes
deck 0 c volume delete /dev/beta/spare --yes
deck 1 c backup create files --yes
deck 4 c reboot files --cold --yes
says err "would not start again: the share $nas does not answer"
mend_share beta
is_well() { "$build/xendeck" -c "$tmp/c.conf" health | grep -qE "beta +share $nas +(ok|warning)"; }
pause=1 until_true 60 is_well || fail 'the share stays sick'

round='hung, with guest files on it'
deck 0 c volume create old-disk 4M --pool beta --on beta --yes
printf '%s\n' "name = 'old'" "disk = [ 'phy:/dev/beta/old-disk,xvda,w' ]" >"$tmp/export/old.cfg"
ln -s "$nas/old.cfg" "$tmp/beta/etc"
ln -s "$nas/old.cfg" "$tmp/beta/auto"
ln -s "$nas" "$tmp/beta/etc/shared"
sed -i "s|\"$tmp/beta/etc\"|&, \"$nas\"|" "$tmp/c.conf"
deck 0 c backup create old --yes
break_share beta hang
deck 6 c status
says out "share $nas: does not answer"
says out 'unknown +vms +incomplete report from: beta'
lacks out lost
deck 0 c backup create dns --yes
deck 0 c reboot dns --cold --yes
deck 1 c volume delete /dev/beta/old-disk --yes
says err "a stopped VM may use .*the share $nas does not answer"
mend_share beta
