#!/bin/bash
# No guess about a guest's network is silent.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/storage.sh

put() { mkdir -p "$tmp/tree/${1%/*}" && printf '%s\n' "${@:2}" >"$tmp/tree/$1"; }
imports() { # VM OPTION...: its /etc is then in $tmp/VM
	put boot/vmlinuz-6.1 kernel
	put etc/fstab '/dev/xvda / ext4 defaults 0 1'
	put sbin/ifup program
	mke2fs -qF -t ext4 -d "$tmp/tree" "$tmp/$1.img" 4M >/dev/null
	deck 0 c import "$tmp/$1.img" "$@" --pool raw --no-start
	debugfs -R "rdump /etc $tmp" "$tmp/raw/$1-root.img" &>/dev/null
	mv "$tmp/etc" "$tmp/$1"
	rm -r "$tmp/tree"
}

put etc/network/interfaces 'iface eth0 inet static' ' address 192.0.2.5/24'
put etc/dhcpcd.conf 'interface eth0' ' static ip_address=192.0.2.5/24'
put etc/ssh/sshd_config 'ListenAddress 192.0.2.5:22'
put etc/rc.local '# was 192.0.2.5' 'ping 192.0.2.53'
imports stale -i 192.0.2.6/24
lacks stale/dhcpcd.conf '^[^#]*192.0.2.5'
says out '^warning: /etc/dhcpcd.conf'
says out '^warning: /etc/ssh/sshd_config still has the old address 192.0.2.5$'
lacks out rc.local

put etc/udev/rules.d/90-own.rules 'ATTR{address}=="00:50:56:aa:00:01", NAME:="lan0"' 'KERNEL=="ttyS0", MODE="0660"'
put etc/network/interfaces 'auto lan0' 'iface lan0 inet dhcp'
imports named --mac 02:00:00:00:00:01
says named/udev/rules.d/70-xendeck-net.rules '02:00:00:00:00:01.*"lan0"'
says named/udev/rules.d/90-own.rules ttyS0
lacks out 'warning.*lan0'

for slot in 192 224 256 161; do put etc/network/interfaces.d/ens$slot "iface ens$slot inet dhcp # slot $slot"; done
imports vmware --bridge a,b,c,d
says vmware/network/interfaces.d/eth0 'slot 192'
says vmware/network/interfaces.d/eth3 'slot 161'
says out '^warning: .*NIC 4 was ens161 of /etc/network/interfaces.d/ens161'

profile() { # NUMBER SETTING
	put "etc/NetworkManager/system-connections/$1" '[connection]' type=ethernet interface-name=ens3 "$2" \
	    '[ipv4]' "address1=192.0.2.5/24,192.0.2.$1" "dns=192.0.2.5$1;"
}
put etc/systemd/system/multi-user.target.wants/NetworkManager.service unit
profile 1 $'autoconnect=false\nautoconnect-priority=9'
profile 2 timestamp=1700000000
profile 3 autoconnect-priority=5
imports active -i 192.0.2.7/24
says active/NetworkManager/system-connections/ens3.nmconnection '^gateway=192.0.2.3$'
says active/NetworkManager/system-connections/ens3.nmconnection '^dns=192.0.2.53;$'
exit $bad
