# shellcheck shell=bash disable=SC2034,SC2154,SC2016,SC1091
# Optional profile: stock hosts. An installer ISO on beta; routed and NAT guests and
# PCI devices on alpha. It downloads ISOLINUX from this machine's mirror.
. "$lab_dir/lib/disks.sh" # for power_on
guests='new-iso new-routed new-nat'
cleanup() {
	stock_done
	rm -rf "$tmp"
}

isolinux() { # NAME SETTING...: makes NAME.iso of that directory
	cp usr/lib/ISOLINUX/isolinux.bin usr/lib/syslinux/modules/bios/ldlinux.c32 "$1"
	printf '%s\n' 'SERIAL 0 115200' "${@:2}" >"$1/isolinux.cfg"
	genisoimage -quiet -b isolinux.bin -no-emul-boot -boot-load-size 4 -boot-info-table -o "$1.iso" "$1"
}

# Debian's kernel and busybox write a boot loader to the disk, and reboot.
make_installer() (
	cd "$tmp" && mkdir system installer || exit
	apt-get -qq -o APT::Sandbox::User=root download isolinux syslinux-common syslinux-utils || exit
	for deb in *.deb; do dpkg-deb -x "$deb" .; done
	isolinux system 'PROMPT 1' 'DEFAULT installed-system'
	usr/bin/isohybrid system.iso
	install /dev/stdin init <<-'END'
	#!/bin/busybox sh
	/bin/busybox --install -s /bin
	mount -t devtmpfs dev /dev
	insmod /lib/xen-blkfront.ko
	until [ -b /dev/xvda ]; do sleep 1; done
	dd if=/system.iso of=/dev/xvda bs=1M conv=fsync && reboot -f
	END
	printf '%s\n' init system.iso | cpio --quiet -o -H newc | cat tiny/boot/initrd.img-1 - >installer/initrd
	cp tiny/boot/vmlinuz-1 installer/linux
	isolinux installer 'DEFAULT linux initrd=initrd console=ttyS0 quiet mitigations=off'
)

# The guests' /rc takes the gateway that xendeck has written, and loads pcifront.
make_root() {
	local release
	tiny_root
	release=$(grep -aom 1 '[1-9]\.[0-9][^ ]*-cloud-amd64' "$tmp/tiny/boot/vmlinuz-1" | head -n 1)
	dpkg-deb --fsys-tarfile "$cache/debs/linux-image-${release}_"*.deb |
	    tar -xO --wildcards '*/xen-pcifront.ko*' | xz -dcf >"$tmp/tiny/pcifront.ko"
	echo 'ip route add default via $(sed -n "s/.*gateway //p" /mnt/etc/network/interfaces) dev eth0 onlink
	    insmod /mnt/pcifront.ko' >"$tmp/tiny/rc"
}

boot_alpha() {
	on alpha sync
	lab power alpha off
	power_on alpha -device intel-iommu -device pci-testdev,addr=0x10 -device edu,addr=0x11
	lab up alpha
	on alpha ip route replace default via 10.77.0.254
}

pv_guest() { # NAME NETWORK
	xd create -t tiny "$1" --network "$2" -r 112M --type pv --on alpha \
	    --kernel /boot/guest/vmlinux --ramdisk /boot/guest/initrd --extra 'root=/dev/xvda console=hvc0 quiet'
}
reaches_lan() { console_says alpha "$1" 'ping -c 1 -w 3 10.77.0.254' '1 packets received'; }
sees() { console_says alpha new-nat 'echo seen $(cat /sys/bus/pci/devices/*/vendor | sort).' "seen $1\."; }
below() { on alpha readlink -f "/sys/class/$1" | grep -o '0000:..:..\..'; }

stock_ready
boot_alpha
xendeck_ready
make_root
storage_ready

check "an installer is made" make_installer
check "it reaches both hosts" ends 0 'beta has' xd iso add "$tmp/installer.iso"
on beta rm /var/lib/xendeck-isos/installer.iso
check "a VM gets it from the other host" ends 0 'xendeck vnc new-iso' xd create --iso installer.iso -r 176M -f 16M --on beta new-iso

check "a routed network" xd network add public --type routed --subnet 10.77.0.192/28 --gateway 10.77.0.1 --only-on alpha
check "a NAT network" xd network add inner --type nat --subnet 10.88.0.0/24
check "an unprepared host is refused" ends 1 'IP forwarding is off' pv_guest new-nat inner
check "host add prepares it" xd host add alpha --forwarding --yes
check "a routed guest starts" pv_guest new-routed public
check "a NAT guest starts" pv_guest new-nat inner
check "the routed guest reaches the network" reaches_lan new-routed
check "and is reached" in_lan ping -c 1 -w 10 "$(on alpha grep -o '10.77.0.[12][0-9][0-9]' /etc/xen/new-routed.cfg)"
check "the NAT guest reaches the network" reaches_lan new-nat
check "the routed guest does not move" ends 4 'does not work on beta' xd move new-routed --to beta --yes

check "the uplink is refused" ends 4 'uses its NIC' xd set new-nat --add-pci "$(below 'net/e*')" --yes
check "and the root disk" ends 4 'uses its disk' xd set new-nat --add-pci "$(below block/vdb)" --yes
check "a device is given" ends 0 'at the next start' xd set new-nat --add-pci 00:10.0 --yes
boot_alpha
check "after a reboot of the host, the guest starts" ends 0 'runs on alpha' xd start new-nat
check "and sees it" sees 0x1b36
check "NAT still works" reaches_lan new-nat
check "another is plugged in" ends 0 'new-nat has' xd set new-nat --add-pci 00:11.0 --yes
check "and seen" sees '0x1234 0x1b36'
check "the first goes back" ends 0 "host's again" xd set new-nat --remove-pci 00:10.0 --yes
check "and is gone" sees 0x1234
check "the list has the other" ends 0 '00:11.0 +attached +new-nat' xd pci list alpha
drop_guest alpha new-nat

check "the installer has written its disk, and that boots" console_says beta new-iso '' installed-system
check "it migrates with its CD" xd migrate new-iso --to alpha --yes
on beta rm /var/lib/xendeck-isos/installer.iso
check "a refusal offers to eject it" ends 4 'set new-iso --cd none' xd migrate new-iso --to beta --yes
check "which works" ends 0 'eject, now' xd set new-iso --cd none --yes
check "so that it could migrate" xd migrate new-iso --to beta --dry-run
check "and the ISO is deleted" ends 0 removed xd iso delete installer.iso --yes
