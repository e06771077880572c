#!/bin/bash
# host add on what Debian's installer leaves: its obstacles, and the first boot into Xen.
export LOGINS=real # it sets them up
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/servers.sh
. tests/lib/servers.sh
servers alpha beta
root=$tmp/alpha/root menu=alpha/root/boot/grub/grub.cfg

round='all obstacles at once'
mkdir -p "$root"/{etc/apt,sys/firmware/efi/efivars}
echo VERSION_CODENAME=bookworm >>"$root/etc/os-release"
printf 'deb %s main\n' 'cdrom:[Debian]/ bookworm' 'http://security.debian.org/ bookworm-security' >"$root/etc/apt/sources.list"
printf '\6\0\0\0\1' >"$root/sys/firmware/efi/efivars/SecureBoot-8be4"
echo 'alpha-vg id 0' >"$tmp/alpha/groups"
: >"$tmp/beta/groups"
echo ext4 >"$tmp/beta/signatures"
add 4 alpha beta --pool auto
for line in '4 obstacles' 'alpha: .*Secure Boot' 'alpha: .*installation disc.* bookworm main$' \
    'alpha: alpha-vg has only.*Blank disks: /dev/sdb \(100G\)' 'beta: .*has none.*no blank disk'; do
	says err "$line"
done
[ "$(changes)" = 0 ] || fail 'something has changed'

exhaustive || exit 0

round='the advice works, and Xen does not'
grep -o 'deb http.*' "$tmp/err" >>"$root/etc/apt/sources.list"
read -ra advised < <(sed -n 's/.* Use //p' "$tmp/err")
rm "$root"/sys/firmware/efi/efivars/*
echo 'GRUB_CMDLINE_XEN="dom0_mem=12G,max:12G ucode=no-scan"' >"$root/etc/default/grub"
touch "$tmp/alpha/idle.reboot"
add 1 alpha --bridge none "${advised[@]}"
says err 'a power cycle boots plain Debian'
says err 'booted without Xen'
holds $menu 'default="0"'
holds alpha/root/etc/apt/sources.list '^# deb cdrom'
holds alpha/root/etc/apt/sources.list '^deb .*security'

round='Xen works'
rm "$tmp/alpha/idle.reboot"
add 0 alpha --bridge none "${advised[@]}"
holds $menu 'default=.*Xen'
holds alpha/commandline '^dom0_mem=12G,max:12G ucode=no-scan$'
[ -z "$(ls "$root/etc/default/grub.d")" ] || fail 'a setting is left'
rm "$tmp/c.conf"

round='Xen is installed, and has never booted'
rm "$root/sys/hypervisor/type"
echo 'GRUB_DEFAULT=1' >>"$root/etc/default/grub"
add 0 alpha --bridge none --dry-run
says err 'cannot boot Xen just once: your settings'
sed -i /GRUB_DEFAULT/d "$root/etc/default/grub"
touch "$tmp/alpha/idle.reboot"
add 1 alpha --bridge none
holds $menu 'default="0"'

round="a default that means Xen only once that is installed"
rm "$tmp/alpha/idle.reboot" "$root"/etc/default/grub.d/*
for file in $menu alpha/packages alpha/acts; do : >"$tmp/$file"; done
echo 'GRUB_DEFAULT=1' >>"$root/etc/default/grub"
add 1 alpha --bridge none
says err 'a power cycle boots plain Debian'
lacks alpha/acts reboot
add 0 alpha --bridge none
says err 'you need its console'
rm "$tmp/c.conf"

round='--pool auto is advised only where it works'
echo 'beta-vg id 0' >"$tmp/beta/groups"
add 4 beta --pool vg0
lacks err 'pool auto'
echo 'beta-vg id 1048576' >"$tmp/beta/groups"
add 4 beta --pool vg0
says err 'Use --pool auto'

round='two failed logins'
touch "$tmp"/{alpha,beta}/unreachable
add 5 alpha beta
for h in alpha beta; do says err "$h.*No route"; done
rm "$tmp"/{alpha,beta}/unreachable

round='/boot on RAID'
printf 'diskfilter\nmdraid1x\n' >"$tmp/beta/boot-layers"
add 0 beta --pool auto --bridge none
says err 'cannot boot Xen just once: .*RAID'
says err 'you need its console'
says err 'a pool of only 921M'
lacks beta/acts grub-reboot
exit $bad
