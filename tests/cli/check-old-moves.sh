#!/bin/bash
# Guests of xen-tools move to thin pools: what they need is checked or carried, and a failure leaves them running.
# tier: all
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

sed -i 's|storage = {|& isos = "/run/own/isos";|' "$tmp/c.conf"
echo kernel >"$tmp/alpha/root/run/own/vmlinuz"
tools_guest alpha web lvm "kernel = '/run/own/vmlinuz'"
sed -i /^bootloader/d "$tmp/alpha/etc/web.cfg"
scribble /dev/alpha/web-disk 0 16
cp /dev/alpha/web-disk "$tmp/data"

round='the advice leads to the thin pool'
deck 6 c doctor
says out 'evacuate alpha --with-disks'
lacks out 'web-disk is missing'
deck 4 c replicate web --to beta
says err 'xendeck move web --to beta --pool beta/pool$'

round='the network is checked first'
echo 'vif.default.script="vif-own"' >"$tmp/alpha/root/etc/xen/xl.conf"
for way in --with-disks --pool=beta/pool; do
	deck 4 c move web --to beta $way --yes
	says err 'vif-own on alpha and vif-bridge on beta'
done
cp "$tmp"/{alpha,beta}/root/etc/xen/xl.conf
deck 4 c move web --to beta --with-disks --yes
says err 'scripts/vif-own is missing on beta'
deck 1 c move web --to beta --pool beta/pool --yes
says err 'scripts/vif-own'
[ "$(count alpha 'begin shutdown web')" = 0 ] || fail 'web was shut down in vain'
truncate -s 0 "$tmp"/{alpha,beta}/root/etc/xen/xl.conf

round='so are the settings that name something of the host'
refused_with() { # LINE REGEX
	cp "$tmp/alpha/etc/web.cfg" "$tmp/plain.cfg"
	echo "$1" >>"$tmp/alpha/etc/web.cfg"
	deck 4 c move web --to beta --with-disks --yes
	says err "$2"
	cp "$tmp/plain.cfg" "$tmp/alpha/etc/web.cfg"
}
echo Pool-node10 >"$tmp/beta/cpupools"
refused_with "vfb = [ 'vnclisten=192.0.2.8:1' ]" 'beta has no address 192.0.2.8. Change the setting vnclisten'
refused_with "vnc = 1; vnclisten = '192.0.2.8'" 'beta has no address 192.0.2.8'
refused_with 'pool = "Pool-node1"' 'beta has no CPU pool Pool-node1'
mkdir -p "$tmp"/{alpha/root/sys/class/net/br0,beta/root/sys/class/net/br0/bridge}
refused_with "vif = [ 'script=vif-openvswitch,bridge=br0' ]" 'br0 on beta is a Linux bridge'
printf '%s\n' 'pool = "Pool-node10"' 'vnc = 1' 'vnclisten = "0.0.0.0"' >>"$tmp/alpha/etc/web.cfg"
deck 0 c move web --to beta --with-disks --dry-run
cp "$tmp/plain.cfg" "$tmp/alpha/etc/web.cfg"

round='a failure after the shutdown'
rm "$tmp/alpha/pool-kb"
mv "$tmp/alpha/bin/lvrename" "$tmp"
ln -s /bin/false "$tmp/alpha/bin/lvrename"
for way in '--to beta --with-disks' '--pool alpha/pool'; do
	# shellcheck disable=SC2086 # several words
	deck 1 c move web $way --yes
	in_order 'shut web down' 'Undoing the failed job' 'web runs on alpha'
	has_guests alpha web
	[ -e "$tmp/alpha/auto/web.cfg" ] || fail 'web no longer starts at boot'
done
mv "$tmp/lvrename" "$tmp/alpha/bin"

round='thick to thin'
deck 0 c move web --to beta --with-disks --dry-run
says out 'to pool beta/pool'
deck 0 c move web --pool alpha/pool --yes
has_volumes alpha 'deleted.web-moved.TIME..web-disk deleted.web-moved.TIME..web-swap web-disk web-swap'
deck 4 c move web --pool alpha/pool --yes
says err 'no volume outside'

round='a stopped VM takes its kernel along'
echo other >"$tmp/beta/root/run/own/vmlinuz"
stop_all alpha
deck 0 c move web --to beta --pool beta/pool --yes
has_guests beta ''
same "$tmp/data" /dev/beta/web-disk
restart alpha beta
has_guests alpha ''
has_guests beta web
same "$tmp/alpha/root/run/own/vmlinuz" "$tmp"/beta/root/run/own/isos/boot/*/vmlinuz

round='old files are found in a folder that no VM names any more'
tools_guest alpha www /run/own
stop_all alpha
truncate -s 1M /dev/beta/www-disk
deck 4 c move www --to beta --with-disks --yes
says err 'www-disk exists already'
rm /dev/beta/www-disk
deck 0 c move www --to beta --with-disks --yes
deck 0 c purge www-moved --yes
rmdir "$tmp/alpha/root/run/own/domains/www" || fail 'the old files are left'

round='devices of the host'
tools_guest alpha fw lvm "pci = [ '03:00.0' ]"
stop_all alpha
sed -i "s|/dev/alpha/fw-swap|/dev/sdb|" "$tmp/alpha/etc/fw.cfg"
deck 0 c move fw --pool alpha/pool --dry-run
says err '/dev/sdb is in no pool, and stays'
deck 4 c move fw --to beta --pool beta/pool --dry-run
says err 'uses a device of its host'
sed -i /^pci/d "$tmp/alpha/etc/fw.cfg"
deck 1 c move fw --to beta --pool beta/pool --dry-run
says err '/dev/sdb is in no storage pool'

round='without local disks, a failed start is undone too'
guest alpha dns
runs alpha dns
ln -s ../etc/dns.cfg "$tmp/alpha/auto"
printf '#!/bin/sh\nexit 1\n' | install /dev/fd/0 "$tmp/beta/xl.create"
deck 1 c move dns --to beta --yes --json
python3 -c 'import json, sys; sys.exit([j["state"] for j in json.load(sys.stdin)["jobs"]] != ["failed", "done"])' <"$tmp/out" ||
    fail 'expected the move and the job that undoes it'
has_guests alpha dns
[ -e "$tmp/alpha/auto/dns.cfg" ] || fail 'dns no longer starts at boot'

round='one VM goes first, and returns with its disks'
stop_all alpha
tools_guest alpha mail lvm
tools_guest alpha news lvm
was=$(stat -c %i /dev/alpha/{mail,news}-disk)
: >"$tmp/alpha/acts"
deck 1 c evacuate alpha --with-disks --cold --yes
says err 'no further VM is shut down'
[ "$(count alpha 'begin shutdown')" = 1 ] || fail 'expected one shutdown'
has_guests alpha 'mail news'
[ "$was" = "$(stat -c %i /dev/alpha/{mail,news}-disk)" ] || fail 'these are not the old disks'
[[ -e $tmp/alpha/auto/mail.cfg && -e $tmp/alpha/auto/news.cfg ]] || fail 'they no longer start at boot'

round='no way back'
stop_all alpha
at alpha xl create etc/mail.cfg
ln -sf "$tmp/beta/xl.create" "$tmp/alpha"
deck 1 c move mail --to beta --with-disks --yes
deck 6 c status
says out 'down, but should run: mail$'
says out 'Next: xendeck start mail$'
deck 0 c stop mail --yes
deck 6 c status
lacks out 'should run'
says out 'no longer started at boot: mail$'
exit $bad
