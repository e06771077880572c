#!/bin/bash
# Each change of host add fails, and then does nothing. The next run goes on there.
# tier: all
export LOGINS=real # it sets them up
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/servers.sh
. tests/lib/servers.sh
servers alpha beta
words=(alpha --pool new --disk /dev/sdb)
interfaces=$tmp/alpha/root/etc/network/interfaces
cp "$interfaces" "$tmp/interfaces"
mkdir -p "$tmp/alpha/root/etc/initramfs-tools/hooks"

fails() { # FAULT REGEX
	round=$1
	touch "$tmp/alpha/$1"
	add 1 "${words[@]}"
	says err "$2"
	says err 'run the same command again'
	[ ! -e "$tmp/c.conf" ] || fail 'the host was added'
	rm "$tmp/alpha/$1"
}

keeps_network() {
	holds alpha/uplink '^eth0$'
	cmp "$interfaces" "$tmp/interfaces" || fail 'the file has changed'
}

fails fail.apt-get 'apt-get is broken'
fails idle.apt-get '"packages" reported no error, but had no effect'
fails fail.update-grub 'update-grub is broken'
fails idle.update-grub '"memory" reported no error'
fails fail.vgcreate 'vgcreate is broken'
fails fail.lvcreate 'lvcreate is broken'
fails idle.lvcreate '"pool" reported no error'
fails fail.update-initramfs 'update-initramfs is broken'
fails fail.systemd-run 'systemd-run is broken'
fails idle.systemd-run 'did not begin'
fails fail.ifup 'ifup xenbr0 has failed, so the change was undone'
keeps_network
fails idle.ifup 'did not get the address 192.0.2.1/24 of eth0'
keeps_network
fails cut 'no login came through xenbr0'
keeps_network

round='a cancel while ifup hangs'
touch "$tmp"/alpha/{hang.ifup,cut}
env --default-signal=INT setsid "$build/xendeck" -c "$tmp/c.conf" host add --yes "${words[@]}" >"$tmp/out" 2>"$tmp/err" &
pid=$!
until_true 300 grep -q none "$tmp/alpha/uplink" || fail 'no trial began'
kill -INT $pid
ends 1
rm "$tmp"/alpha/{unreachable,cut}
add 4 "${words[@]}"
says err 'about to undo itself'
rm "$tmp/alpha/hang.ifup"
until_true 300 test -e "$tmp/alpha/root/run/xendeck-bridge/result" || fail 'the trial does not end'
keeps_network

fails fail.grub-reboot 'grub-reboot is broken'
fails idle.grub-reboot 'grub-reboot reported no error'
fails fail.reboot 'reboot is broken'
fails idle.reboot 'booted without Xen'
[ "$(count alpha update-grub)" = 4 ] || fail 'update-grub ran again after its success'
fails fail.update-grub 'update-grub is broken'
fails idle.update-grub "Xen works, but is not GRUB's default"
round='no fault'
add 0 "${words[@]}"
holds c.conf 'name = "alpha"'
holds alpha/initrd/usr/sbin/thin_check skip-mappings
for tool in apt-get lvcreate reboot; do
	[ "$(count alpha $tool)" = 3 ] || fail "$tool ran again after its success"
done

round='a killed command is not continued'
touch "$tmp/beta/hang.update-grub"
begin -c "$tmp/c.conf" host add beta --pool vg0 --yes
until_true 300 grep -q update-grub "$tmp/beta/acts" || fail 'it does not get there'
kill -9 $pid
ends 137
begin -c "$tmp/c.conf" host add beta --yes
until_true 300 grep -q 'beta reboots' "$tmp/err" || fail 'no preview'
rm "$tmp/beta/hang.update-grub"
ends 0
[ "$(cut -d ' ' -f 2 "$tmp/beta/acts" | xargs)" = 'apt-get update-grub update-grub systemd-run ifup grub-reboot reboot update-grub' ] || fail 'other changes'
exit $bad
