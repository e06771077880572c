# shellcheck shell=bash disable=SC2154
# Gives a guest its identity: by a seed disk, or by editing its ext2/3/4 root with
# debugfs. That mounts nothing, and no link in the guest leads out of its image.

is_file_system() { [[ $(blkid -p -o value -s TYPE "$1") == ext[234] ]]; }
guest_has() { [ -n "$(debugfs -R "stat $1" "$root" 2>/dev/null)" ]; }
guest_cat() { debugfs -R "cat $1" "$root" 2>/dev/null; }

open_root() { # IMAGE
	local start
	need debugfs e2fsprogs
	for start in 0 $(partx -go START "$1" 2>/dev/null); do
		root="$1?offset=$((start * 512))"
		guest_has /etc || continue
		e2fsck -fp "$root" >/dev/null || [ $? = 1 ] || die "the guest's file system is damaged"
		return
	done
	die 'the image has no ext2/3/4 root file system to adapt; use --setup none'
}

guest_put() { # PATH [MODE], with the contents on standard input
	local dir='' part parts
	cat >"$work/file"
	chmod "${2:-644}" "$work/file"
	IFS=/ read -ra parts <<<"${1%/*}"
	for part in "${parts[@]:1}"; do
		dir+=/$part
		guest_has "$dir" || debugfs -w -R "mkdir $dir" "$root" &>/dev/null
	done
	printf 'cd %s\nrm %s\nwrite /dev/fd/4 %s\n' "$dir" "${1##*/}" "${1##*/}" |
	    debugfs -w -f - "$root" &>/dev/null 4<"$work/file"
	guest_cat "$1" | cmp -s - "$work/file" || die "cannot write $1 in the guest"
}

fixed() { echo "fixed $1"; }

guest_edit() { # PATH SED-SCRIPT WHY
	guest_cat "$1" >"$work/before"
	sed -E "$2" "$work/before" >"$work/after"
	cmp -s "$work/before" "$work/after" && return
	guest_put "$1" <"$work/after"
	fixed "$1: $3"
}

# For a root that fills its whole disk and has no boot loader.
write_boot_menu() {
	local version initrd options='root=/dev/xvda ro console=hvc0 net.ifnames=0 noresume'
	version=$(debugfs -R 'ls -p /boot' "$root" 2>/dev/null | sed -n 's,.*/vmlinuz-\([A-Za-z0-9.+_-]*\)/.*,\1,p' | sort -V | tail -n 1)
	[ -n "$version" ] || { echo 'the guest has no kernel, so it needs --kernel' && return; }
	initrd=/boot/initrd.img-$version
	guest_has "$initrd" || initrd=/boot/initrd-$version
	printf '%s\n' "set k=/boot/vmlinuz-$version" "set i=$initrd" \
	    'if [ -e /boot/vmlinuz -a -e /boot/initrd ]; then set k=/boot/vmlinuz; set i=/boot/initrd; fi' \
	    'if [ -e /vmlinuz -a -e /initrd.img ]; then set k=/vmlinuz; set i=/initrd.img; fi' \
	    "linux \$k $options" "initrd \$i" boot | guest_put /boot/grub/grub.cfg
	fixed '/boot/grub/grub.cfg: boots from xvda, with the console on hvc0'
}

fix_boot() {
	if [[ $root == *=0 ]]; then
		{
			echo '/dev/xvda / ext4 defaults 0 1'
			guest_cat /etc/fstab | sed -E 's,^\s*(/dev/|(PART)?(UUID|LABEL)=),# &,'
		} | guest_put /etc/fstab
		fixed '/etc/fstab: the root is /dev/xvda, other disks are commented out'
		write_boot_menu
	else
		guest_edit /etc/fstab 's,^/dev/[shv]d,/dev/xvd,' 'Xen disk names'
		guest_edit /boot/grub/grub.cfg 's,root=/dev/[shv]d,root=/dev/xvd,; /hvc0/! s/^\s*linux\s.*/& console=tty0 console=hvc0 net.ifnames=0/' 'console on hvc0'
	fi
	guest_edit /etc/default/grub '/hvc0/! s/^GRUB_CMDLINE_LINUX="/&console=hvc0 net.ifnames=0 /' 'console on hvc0'
	guest_edit /etc/inittab 's/^(1:.*getty.*)tty1/\1hvc0/' 'login on hvc0'
}

fix_hardware() {
	local file
	# shellcheck disable=SC2016 # sed's last line
	guest_edit /etc/initramfs-tools/modules '$a xen-blkfront\nxen-netfront' 'Xen drivers in the next initrd'
	guest_edit /etc/initramfs-tools/conf.d/resume 's/^RESUME=.*/RESUME=none/' 'no resume from the old swap'
	guest_edit /etc/udev/rules.d/70-persistent-net.rules 's/^[^#]/# &/' 'old NIC names removed'
	guest_edit /etc/network/interfaces 's/\ben[opsx][0-9][0-9a-z]*/eth0/g; s/^\s*hwaddress/# &/' 'the NIC is eth0'
	for file in /etc/mdadm/mdadm.conf /etc/mdadm.conf; do guest_edit $file 's/^ARRAY/# &/' 'RAID arrays removed'; done
}

network_debian() {
	{
		printf '%s\n' 'auto lo eth0' 'iface lo inet loopback'
		case ${arg[address]:-} in
		'') echo 'iface eth0 inet dhcp' ;;
		*:*) echo 'iface eth0 inet6 static' ;;
		*) echo 'iface eth0 inet static' ;;
		esac
		printf '\t%s\n' ${arg[address]:+"address ${arg[address]}"} ${arg[gateway]:+"gateway ${arg[gateway]}"}
	} | guest_put /etc/network/interfaces
}

network_opensuse() {
	local method=${arg[address]:+static}
	printf '%s\n' STARTMODE=auto "BOOTPROTO=${method:-dhcp}" "IPADDR=${arg[address]:-}" | guest_put /etc/sysconfig/network/ifcfg-eth0
	echo "${arg[gateway]:+default ${arg[gateway]} - eth0}" | guest_put /etc/sysconfig/network/routes
}

public_keys() {
	[ -z "${arg[key]:-}" ] || head -c 65536 -- "${arg[key]}" | tr -d '\r' | grep -E '^(ssh|ecdsa|sk)-[[:print:]]*$' ||
	    die "${arg[key]} holds no public SSH key"
}

new_identity() {
	local type
	echo "${arg[name]}" | guest_put /etc/hostname
	{ guest_cat /etc/hosts | sed '/^127\.0\.1\.1/d' && echo "127.0.1.1 ${arg[name]}"; } | guest_put /etc/hosts
	echo "${arg[uuid]//-/}" | guest_put /etc/machine-id 444
	for type in rsa ecdsa ed25519; do
		guest_has /etc/ssh/sshd_config || guest_has /usr/etc/ssh/sshd_config || break
		ssh-keygen -q -t $type -N '' -C "${arg[name]}" -f "$work/$type"
		guest_put /etc/ssh/ssh_host_${type}_key 600 <"$work/$type"
		guest_put /etc/ssh/ssh_host_${type}_key.pub <"$work/$type.pub"
	done
}

# An imported machine keeps its identity, and its address unless one is given.
customise() { # IMAGE
	local system=${arg[setup]}
	open_root "$1"
	if [ "$system" = import ]; then
		fix_boot
		fix_hardware
		system=debian
		! guest_has /etc/sysconfig/network/config || system=opensuse
		[ -z "${arg[address]:-}" ] || "network_$system"
	else
		new_identity
		"network_$system"
	fi
	[ -z "${arg[dns]:-}" ] || echo "nameserver ${arg[dns]//,/$'\n'nameserver }" | guest_put /etc/resolv.conf
	[ -z "${arg[swap]:-}" ] || { guest_cat /etc/fstab && echo '/dev/xvdb none swap nofail 0 0'; } | guest_put /etc/fstab
	[ -z "${arg[key]:-}" ] || { guest_cat /root/.ssh/authorized_keys && echo && public_keys; } | guest_put /root/.ssh/authorized_keys 600
}

# The name and the addresses were checked and need no escaping; a key's comment does.
seed_cloud_init() {
	printf 'instance-id: "%s"\nlocal-hostname: "%s"\n' "${arg[uuid]}" "${arg[name]}" >"$1/meta-data"
	{
		printf '%s\n' '#cloud-config' 'disable_root: false' 'manage_etc_hosts: localhost' ${arg[key]:+ssh_authorized_keys:}
		public_keys | sed "s/'/''/g; s/.*/  - '&'/"
		[ -z "${arg[swap]:-}" ] || echo 'mounts: [ [ /dev/xvdb, none, swap, nofail, "0", "0" ] ]'
	} >"$1/user-data"
	{
		printf '%s\n' 'version: 1' config: '- type: physical' '  name: eth0' "  mac_address: '${arg[mac]}'" '  subnets:'
		case ${arg[address]:-} in
		'') echo '  - type: dhcp' ;;
		*:*) echo '  - type: static6' ;;
		*) echo '  - type: static' ;;
		esac
		printf '    %s\n' ${arg[address]:+"address: '${arg[address]}'"} ${arg[gateway]:+"gateway: '${arg[gateway]}'"}
		[ -z "${arg[dns]:-}" ] || echo "    dns_nameservers: [ \"${arg[dns]//,/\", \"}\" ]"
	} >"$1/network-config"
}

seed_windows() {
	local nic="<Identifier>${arg[mac]//:/-}</Identifier>" item='<IpAddress wcm:action="add" wcm:keyValue="1">' route=''
	local component='<component name="Microsoft-Windows-%s" processorArchitecture="amd64" publicKeyToken="31bf3856ad364e35" language="neutral" versionScope="nonSxS">%s</component>\n'
	[ -z "${arg[gateway]:-}" ] ||
	    route="<Routes><Route wcm:action=\"add\"><Identifier>0</Identifier><Prefix>0.0.0.0/0</Prefix><NextHopAddress>${arg[gateway]}</NextHopAddress></Route></Routes>"
	# shellcheck disable=SC2059 # the format is constant
	{
		echo '<unattend xmlns="urn:schemas-microsoft-com:unattend" xmlns:wcm="http://schemas.microsoft.com/WMIConfig/2002/State"><settings pass="specialize">'
		printf "$component" Shell-Setup "<ComputerName>${arg[name]}</ComputerName>"
		[ -z "${arg[address]:-}" ] || printf "$component" TCPIP "<Interfaces><Interface wcm:action=\"add\"><Ipv4Settings><DhcpEnabled>false</DhcpEnabled></Ipv4Settings>$nic<UnicastIpAddresses>$item${arg[address]}</IpAddress></UnicastIpAddresses>$route</Interface></Interfaces>"
		[ -z "${arg[dns]:-}" ] || printf "$component" DNS-Client "<Interfaces><Interface wcm:action=\"add\">$nic<DNSServerSearchOrder>$item${arg[dns]%%,*}</IpAddress></DNSServerSearchOrder></Interface></Interfaces>"
		echo '</settings></unattend>'
	} | tee "$1/unattend.xml" >"$1/Autounattend.xml"
}

make_seed() { # IMAGE
	need genisoimage genisoimage
	mkdir "$work/seed"
	if [ "${arg[setup]}" = windows ]; then seed_windows "$work/seed"; else seed_cloud_init "$work/seed"; fi
	genisoimage -quiet -V cidata -J -r -o "$1" "$work/seed"
}
