# shellcheck shell=bash disable=SC2034,SC2154
# Plain Debian servers that are directories: see tests/fixtures/bin/server. Only
# this machine's ssh knows them by their names.
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

plain_server() { # NAME ADDRESS
	local root=$tmp/$1/root
	mkdir -p "$root"/{boot/grub,dev,etc/{default,network,ssh,xen},proc/sys/kernel/random,root/.ssh,run,var/log} \
	    "$root"/sys/{class/net/eth0/device,hypervisor}
	touch "$tmp/$1"/{packages,volumes,signatures,wwn,rules,boot-layers} "$root/boot/grub/grub.cfg"
	echo "$2" >"$tmp/$1/address"
	echo eth0 >"$tmp/$1/uplink"
	echo "vg0 uuid-$1 104857600.00" >"$tmp/$1/groups"
	echo "$1" | tee "$root/proc/sys/kernel/hostname" >"$root/proc/sys/kernel/random/boot_id"
	echo 'MemTotal: 33554432 kB' >"$root/proc/meminfo"
	echo 'flags : vmx' >"$root/proc/cpuinfo"
	printf 'ID=debian\nVERSION_ID="12"\n' >"$root/etc/os-release"
	printf 'allow-hotplug eth0\niface eth0 inet static\n\taddress %s/24\n' "$2" >"$root/etc/network/interfaces"
	printf 'ssh-ed25519 AAAA admin' >"$root/root/.ssh/authorized_keys"
	truncate -s 2M "$root/dev/sdb"
	ssh-keygen -q -t ed25519 -N '' -f "$root/etc/ssh/ssh_host_ed25519_key"
}

servers() { # NAME...
	local h other n=0
	for h; do world "$h"; done
	for h; do
		plain_server "$h" "192.0.2.$((++n))"
		for other; do ln -s "$tmp/$h" "$tmp/$other/peers/192.0.2.$n"; done
	done
	# That folder is in every host's PATH.
	link_tools "$PWD/tests/fixtures/bin/server" "$tmp/$1/bin" apt-get dpkg dpkg-query update-{grub,initramfs} grub-{probe,reboot,editenv} \
	    reboot vgs lvs vgcreate lvcreate lsblk wipefs ip ifup ifdown ifquery nft iptables-save ip6tables-save systemd-run seq ssh sync uname
	serve "$@"
	for h; do printf 'Host %s %s.*\nIdentityFile %s\n' "$h" "$h" "$tmp/$h/key"; done >"$tmp/ssh_config"
	printf '%s\n' 'Host *' 'HostName 127.0.0.1' "Port $port" "UserKnownHostsFile $tmp/known" 'IdentitiesOnly yes' >>"$tmp/ssh_config"
	mkdir "$tmp/bin"
	cat >"$tmp/bin/ssh" <<-END
	#!/bin/sh
	for word; do [ ! -e "$tmp/\$word/unreachable" ] || { echo 'No route to host' >&2; exit 255; }; done
	exec $(command -v ssh) -F "$tmp/ssh_config" "\$@"
	END
	chmod +x "$tmp/bin/ssh"
	PATH=$tmp/bin:$PATH
	# shellcheck disable=SC2016 # Without the mocks, this machine would be set up.
	[ "$(ssh "$1" 'echo "$UPDATE_ROOT" "$(command -v reboot)"')" = "$tmp/$1/root $tmp/$1/bin/reboot" ] || exit 1
}

add() { deck "$1" c host add --yes "${@:2}"; }
changes() { cat "$tmp"/*/acts | wc -l; }
holds() { grep -qE -- "$2" "$tmp/$1" || fail "$1 lacks: $2"; } # FILE REGEX
