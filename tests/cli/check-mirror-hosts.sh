#!/bin/bash
# The set-up of hosts for mirrors, the upgrade of older resources, and ha disable.
# tier: all
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"
PATH=$PATH:/usr/sbin
need lvmconfig

module=$tmp/alpha/root/sys/module/drbd
filter_of() { LVM_SYSTEM_DIR=$tmp/$1/root/etc/lvm lvmconfig devices/global_filter >"$tmp/out"; }
settings_of() { at "$1" 'drbdsetup show all && cat /etc/drbd.d/*.res' >"$tmp/out"; }
timeouts_of() { sed 's/#.*//' "$tmp/$1/root/etc/drbd.d/global_common.conf" | grep -o 'timeout[^;]*' | sort | xargs >"$tmp/out"; }
upgrade() { deck "$1" c protect db --mirror --yes && cat "$tmp/out" >>"$tmp/err"; } # CODE

trust_devices
enable_ha 0
says alpha/root/etc/systemd/system/drbd.service.d/xendeck-ha.conf 'timeout .*drbd start'

round='a seed CD'
truncate -s 1M /dev/alpha/win-seed /dev/alpha/win-root
cat >"$tmp/alpha/etc/win.cfg" <<'END'
name = 'win'
type = 'hvm'
memory = 64
disk = [ '/dev/alpha/win-root,raw,xvda,rw', '/dev/alpha/win-seed,raw,hdc,ro,cdrom' ]
END
deck 4 c protect win --mirror --dry-run
says err 'xendeck set win --remove-disk hdc'
deck 0 c set win --remove-disk hdc --yes
deck 0 c protect win --mirror --dry-run

mirror_db old
printf 'devices {\n\t# global_filter = [ "a|.*|" ]\n}\n' >"$tmp/alpha/root/etc/lvm/lvm.conf"
printf 'devices {\n\tglobal_filter = [\n"r|/dev/sdz|", "a|.*|" ]\n}\n' >"$tmp/beta/root/etc/lvm/lvmlocal.conf"
: >"$tmp/beta/root/etc/lvm/lvm.conf"
echo 'global { usage-count yes; }' >"$tmp/alpha/root/etc/drbd.d/global_common.conf"
printf 'global\n{\n# cmd-timeout-long 600;\ncmd-timeout-short 9; }\n' >"$tmp/beta/root/etc/drbd.d/global_common.conf"
mkdir -p "$tmp/beta/root/sys/block/xvda"

round='refusals'
echo 9.2.8 >"$module/version"
upgrade 1
says err 'runs DRBD 9.2.8'
echo 8.4.11 >"$module/version"
echo /bin/true >"$module/parameters/usermode_helper"
upgrade 1
says err 'DRBD runs no handler'
[ ! -e "$tmp/alpha/root/usr/local/sbin/xendeck-fence-peer" ] || fail 'alpha counts as set up'
echo /sbin/drbdadm >"$module/parameters/usermode_helper"
touch "$tmp/beta/idle.drbd-adjust"
upgrade 1
says err 'without fencing'
rm "$tmp/beta/idle.drbd-adjust"

round='the second set-up adds no rule'
upgrade 0
filter_of alpha
says out '^global_filter=\["r[^"]*drbd[^"]*","r[^"]*xvd."\]$'
filter_of beta
says out '=\[("r[^"]*",){3}"r./dev/sdz.","a'
says alpha/root/etc/drbd.d/global_common.conf 'usage-count no;'
timeouts_of alpha
says out '^timeout-long 0 timeout-short 30$'
timeouts_of beta
says out '^timeout-long 0 timeout-short 9$'
says alpha/root/sys/module/drbd/parameters/disable_sendpage Y
cut_link
run_handler alpha
drbd_is alpha root 'Primary/Unknown UpToDate/Outdated WFConnection'
mend_link

round='without HA'
deck 0 c ha hold --force --dry-run
says err 'mirrored VMs .*stall'
deck 0 c ha disable --yes
for h in alpha beta; do
	settings_of $h
	says out 'protocol'
	lacks out 'stonith|fence-peer|suspend-io|no-data'
done
cut_link
drbd_is alpha root 'Primary/Unknown UpToDate/DUnknown WFConnection'
exit "$bad"
