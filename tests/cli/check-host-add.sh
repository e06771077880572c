#!/bin/bash
# host add and host remove: what they refuse, and what they leave on the hosts.
export LOGINS=real # it sets them up
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/servers.sh
. tests/lib/servers.sh
serve_env="HEALTH_ROOT=/nonexistent XENDOM_CONFIG=$tmp/xendomains" servers alpha beta gamma
greet

refuses() { # REGEX FILE TEXT ARGUMENT...: while alpha has that file
	local file=$tmp/alpha/$2
	mkdir -p "${file%/*}"
	[ ! -e "$file" ] || mv "$file" "$tmp/aside"
	printf %b "$3" >"$file"
	add 4 alpha "${@:4}"
	says err "$1"
	rm "$file"
	[ ! -e "$tmp/aside" ] || mv "$tmp/aside" "$file"
}

observe_worlds() {
	sed -i -E "s|\{ name = \"([a-z]+)\";|& sudo = \"no\"; observer = \"shell\"; definitions = [ \"$tmp/\1/etc\" ];|" "$tmp/c.conf"
}
remove() { deck "$1" c host remove "$2" --yes; }

round='bad input'
for option in --pool={-f,a/b/c,'a;b',} --bridge={'a b',br.5,sixteen-letters-x} --disk=/dev/sdb \
    --dom0-memory={64M,1T,x} 'a;b' alpha; do
	add 2 alpha "$option"
done
add 3 alpha --cluster=
add 4 alpha --read-only
deck 4 c host add alpha
says err 'no terminal'

if exhaustive; then
	round=refusals
	disk=(--pool new --disk /dev/sdb)
	refuses 'only Debian 12 and 13' root/etc/os-release 'ID=alpine\n'
	refuses 'Secure Boot' root/sys/firmware/efi/efivars/SecureBoot-8be4 '\6\0\0\0\01'
	refuses 'does not rewrite the line "wpa-conf ' root/etc/network/interfaces 'iface eth0 inet dhcp\n wpa-conf x\n'
	says err 'first install bridge-utils'
	refuses 'installation disc' root/etc/apt/sources.list 'deb cdrom:[Debian]/ bookworm main\n'
	refuses 'firewall rules' rules 'iifname "eth0" drop\n'
	refuses 'no volume group vg0 \(it has alpha-vg\)' groups 'alpha-vg id 99999999\n' --pool vg0
	refuses 'shrinks nothing' groups 'alpha-vg id 0\n' --pool auto
	refuses 'beta sees the same storage' groups 'vg0 uuid-beta 99999999\n' beta --pool vg0
	refuses 'is no thin pool' volumes 'vg0/pool -wi-ao----\n' --pool vg0
	refuses 'holds data \(ext4\)' signatures 'ext4\n' "${disk[@]}"
	refuses 'not zero' root/dev/sdb secret "${disk[@]}"
	refuses 'a VM uses it' root/etc/xen/db.cfg 'disk = ["phy:/dev/sdb,xvda,w"]' "${disk[@]}"
	refuses 'xendeck runs on it' root/proc/sys/kernel/random/boot_id "$(cat /proc/sys/kernel/random/boot_id)"
	add 4 alpha alpha.example
	says err 'same machine'
	ask 4 yes -c "$tmp/c.conf" host add alpha "${disk[@]}"
	says out 'Type /dev/sdb to confirm'
	add 0 alpha --pool auto --dry-run
	in_order 'install xen-system' 'limit dom0 to 4\.0G' 'vg0/pool of 90G' 'eth0 to the bridge xenbr0' 'reboot into Xen'
	if [ "$(changes)" != 0 ] || [ -e "$tmp/c.conf" ]; then fail 'something has changed'; fi
fi

round='a new cluster'
touch "$tmp/beta/fail.ssh"
mkdir -p "$tmp/alpha/root/etc/initramfs-tools/hooks"
echo 'MemTotal: 16777216 kB' >"$tmp/beta/root/proc/meminfo"
echo 4096 >"$tmp/beta/sector"
add 1 alpha beta --pool vg0/thin --bridge lan --cluster berlin
says err 'beta gets a pool with sectors of 4096 bytes'
lacks err 'alpha gets a pool with sectors'
holds c.conf 'name = "berlin"'
says err 'cannot log in to alpha .*migration_ssh'
holds c.conf 'name = "beta".*migration_address = "192.0.2.2"'
add 2 alpha --cluster=x
rm "$tmp/beta/fail.ssh"
holds alpha/commandline '^ucode=scan dom0_mem=4096M,max:4096M$'
holds beta/commandline dom0_mem=3072M
holds alpha/initrd/usr/sbin/thin_check skip-mappings
holds alpha/root/etc/xen/xl.conf '^autoballoon="off"$'
holds alpha/root/etc/xen/xl.conf '^vif.default.bridge="lan"$'
holds alpha/root/etc/default/xendomains '^XENDOMAINS_SAVE=""$'
holds alpha/root/etc/network/interfaces '^iface lan inet static$'
holds alpha/root/root/.ssh/authorized_keys '^from="192.0.2.2" ssh-ed25519 [^ ]+ xendeck-peer=beta$'
[ "$(sh -c '. "$0" && echo "$XENCONSOLED_ARGS"' "$tmp/alpha/root/etc/default/xen")" = '-t all --log=guest' ] || fail 'no guest logs'
holds alpha/root/etc/systemd/system/timers.target.wants/xendeck-guest-logs.timer OnUnitActiveSec
log=$tmp/alpha/root/var/log/xen/console/guest-a\ b.log
{
	seq 200000
	UPDATE_ROOT=$tmp/alpha/root "$tmp/alpha/root/usr/local/sbin/xendeck-trim-guest-logs"
	echo panic
} >>"$log"
[ "$(wc -c <"$log") $(tail -n 2 "$log" | xargs)" = '262150 200000 panic' ] || fail 'the open log was not trimmed'
isos=$tmp/alpha/root/var/lib/xendeck-isos
install -D -m 644 /dev/null "$isos/old.iso"
install -m 644 /dev/null "$tmp/foreign.iso"
ln -s "$tmp/foreign.iso" "$isos/link.iso"
chmod 755 "$isos"
add 0 alpha beta --pool vg0
[ "$(stat -Lc %a "$isos"/{,old.iso,link.iso} | xargs)" = '755 600 644' ] || fail 'an older ISO is not private, or more has changed'
before=$(changes)
add 0 alpha beta --pool vg0
says err 'Nothing to do'
if exhaustive; then
	add 1 alpha --dom0-memory 6G
	says err 'Skipped, as alpha is not in maintenance: limit dom0 to 6\.0G'
fi

round='a host that routes for anybody'
sysctl=$tmp/beta/root/etc/sysctl.d/99-xendeck.conf
install -D /dev/stdin "$sysctl" <<<'net.ipv4.ip_forward = 1'
add 0 beta
[ ! -e "$sysctl" ] || unsafe 'it will do so after its next boot'
before=$(changes)

if ! exhaustive; then
	observe_worlds
	remove 0 beta
	! grep beta "$tmp/c.conf" "$tmp"/alpha/root/root/.ssh/* || fail 'beta is still known'
	exit 0
fi

round='hosts that are set up, and run VMs'
guest alpha web
runs alpha web
rm "$tmp/c.conf"
echo 'autoballoon="on"' >"$tmp/alpha/root/etc/xen/xl.conf"
install -D "$tmp/alpha/etc/web.cfg" "$tmp/beta/root/etc/xen/auto/web.cfg"
sed -i s/3072/6144/g "$tmp/beta/root/boot/grub/grub.cfg"
add 1 beta --dom0-memory 6G --dry-run
says err 'Skipped, as beta starts VMs at boot: reboot'
add 0 alpha beta
says err 'Skipped, as alpha runs VMs: switch autoballooning off'
[ "$(changes)" = "$before" ] || fail 'a host has changed'

round='a third host'
touch "$tmp/beta/unreachable"
add 5 beta
add 0 gamma --dry-run
says err 'When it is back, run: xendeck host add beta'
rm "$tmp/beta/unreachable"
deck 0 c cluster set default --production true --yes
ask 4 yes -c "$tmp/c.conf" host add gamma
says out 'Type default to confirm'
touch "$tmp/gamma/fail.reboot"
add 1 gamma
! grep -q gamma "$tmp/c.conf" "$tmp"/alpha/root/root/.ssh/* || fail 'it has joined too early'
deck 0 c history
rm "$tmp/gamma/fail.reboot"
add 0 gamma --json
python3 -m json.tool "$tmp/out" >/dev/null || fail 'that is no JSON'
says out 'add the host gamma'
holds c.conf 'name = "gamma"'
holds c.conf '^# A cluster must list'
holds gamma/uplink '^lan$'
holds beta/root/root/.ssh/known_hosts '^192.0.2.3 .* xendeck-peer=gamma$'

round='host remove'
observe_worlds
remove 4 alpha
says err 'evacuate alpha'
guest gamma only
remove 4 gamma
says err 'only still needs'
deck 4 c config unset host.gamma --yes
says err 'only still needs'
mv "$tmp/gamma/etc/only.cfg" "$tmp/alpha/etc"
echo "XENDOMAINS_AUTO=$tmp/alpha/etc" >"$tmp/xendomains"
remove 4 gamma
says err 'would start a second copy'
rm "$tmp/xendomains"
deck 0 c config set vm.web.home gamma --yes
remove 3 gamma
deck 0 c config unset vm.web --yes
holds alpha/root/root/.ssh/authorized_keys gamma
remove 0 gamma
remove 0 beta
! grep -E 'beta|gamma' "$tmp/c.conf" || fail 'an entry is left'
for h in alpha beta gamma; do
	[ "$(cat "$tmp/$h"/root/root/.ssh/{authorized_keys,known_hosts})" = 'ssh-ed25519 AAAA admin' ] || fail "$h has other keys"
done

round='from the console'
# shellcheck disable=SC2317
shows() { tm capture-pane -p >"$tmp/out" && grep -qE -- "$1" "$tmp/out"; }
after() { # REGEX KEY...
	pause=0.4 until_true 300 shows "$1" || fail "the screen lacks: $1"
	tm send-keys "${@:2}"
}
tm new-session -d -x 80 -y 24 "$build/xendeck" -c "$tmp/c.conf"
after 'hosts 1/1' '$'
after 'h Add host' h
after ':host add' beta Enter
after 'Type yes to confirm' yes Enter
after 'hosts 2/2' q
holds alpha/root/root/.ssh/authorized_keys xendeck-peer=beta
tm kill-server 2>/dev/null || : # it ends with the console
exit $bad
