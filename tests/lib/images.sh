# shellcheck shell=bash disable=SC2154
# Small disks with the layouts and traits of published systems. Each function fills
# $tmp/tree, or packs that into $tmp/disk. Source guestdisk.sh first.
root_uuid=11111111-1111-4111-8111-111111111111 efi_uuid=22222222-2222-4222-8222-222222222222
root_offset=$((12 << 20))

# cloud-init, netplan and systemd-resolved, before their first boot.
fresh_tree() {
	local file
	rm -rf "$tmp/tree"
	for file in usr/bin/{cloud-init,growpart} usr/sbin/netplan usr/lib/systemd/systemd-{networkd,resolved} \
	    etc/cloud/cloud.cfg etc/ssh/sshd_config boot/vmlinuz-6.12; do put $file; done
	put boot/config-6.12 CONFIG_{X86_64,XEN_PV,XEN_PVH,XEN_BLKDEV_FRONTEND}=y
	mkdir "$tmp"/tree/{run,root,etc/netplan,etc/cloud/cloud.cfg.d,boot/efi}
	touch "$tmp"/tree/etc/{hostname,machine-id}
	ln -s ../run/systemd/resolve/stub-resolv.conf "$tmp/tree/etc/resolv.conf"
}

boot_code() { printf GRUB | dd of="$tmp/disk" conv=notrunc status=none; }

# Partition 1 is the root, and lies behind all others.
pack_cloud() { # [LINE-FOR-SFDISK]
	rm -f "$tmp/disk" && truncate -s 30M "$tmp/disk"
	sfdisk -q --no-tell-kernel --no-reread "$tmp/disk" <<-END || fail 'no partitions'
		label: gpt
		p14 : start=2048, size=6144, type="BIOS boot"
		p15 : start=8192, size=8192, type="EFI System", uuid=$efi_uuid
		${1:-}
		p1 : start=24576, size=32768, type="Linux root (x86-64)", uuid=$root_uuid
	END
	boot_code
	mke2fs -qF -t ext4 -O orphan_file,metadata_csum_seed -L cloudimg-rootfs -d "$tmp/tree" -E offset=$root_offset \
	    "$tmp/disk" 16M >/dev/null
}

# Debian 13's "generic" names its partitions by PARTUUID.
debian_cloud() {
	fresh_tree
	put etc/fstab "PARTUUID=$root_uuid / ext4 rw,discard,x-systemd.growfs 0 1" "PARTUUID=$efi_uuid /boot/efi vfat defaults 0 2"
	put boot/grub/grub.cfg "linux /boot/vmlinuz-6.12 root=PARTUUID=$root_uuid ro console=ttyS0"
	pack_cloud
}

# Ubuntu 24.04's cloud image uses labels, and has /boot in partition 16.
ubuntu_cloud() {
	fresh_tree
	put etc/fstab 'LABEL=cloudimg-rootfs / ext4 discard,commit=30 0 1' 'LABEL=BOOT /boot ext4 defaults 0 2' \
	    'LABEL=UEFI /boot/efi vfat umask=0077 0 1'
	put boot/grub/grub.cfg 'linux /vmlinuz-6.12 root=LABEL=cloudimg-rootfs ro console=tty1 console=ttyS0'
	put etc/hostname ubuntu
	rm -rf "${tmp:?}/boot" && mv "$tmp/tree/boot" "$tmp/boot" && mkdir "$tmp/tree/boot"
	pack_cloud 'p16 : start=16384, size=8192, type="Linux extended boot"'
	mke2fs -qF -t ext4 -L BOOT -d "$tmp/boot" -E offset=$((8 << 20)) "$tmp/disk" 4M >/dev/null
}

# Ubuntu's server installer puts the root on half of a volume group, and switches cloud-init
# off after the first boot. This needs guestfish.
ubuntu_server() {
	fresh_tree
	put etc/fstab '/dev/disk/by-id/dm-uuid-LVM-x / ext4 defaults 0 1' \
	    "/dev/disk/by-uuid/$efi_uuid /boot ext4 defaults 0 1" '/swap.img none swap sw 0 0'
	put boot/grub/grub.cfg 'linux /vmlinuz-6.12 root=/dev/mapper/ubuntu--vg-ubuntu--lv ro'
	put etc/hostname shop
	put etc/machine-id 0123456789abcdef0123456789abcdef
	put etc/ssh/ssh_host_ed25519_key old
	put etc/cloud/cloud-init.disabled
	put etc/netplan/50-cloud-init.yaml 'network:' '  ethernets:' '    ens18:' '      dhcp4: true' '  version: 2'
	build_disk 100M <<-END
		part-init /dev/sda gpt
		part-add /dev/sda p 2048 4095
		part-set-gpt-type /dev/sda 1 21686148-6449-6E6F-744E-656564454649
		part-add /dev/sda p 4096 36863
		part-add /dev/sda p 36864 -2048
		pvcreate /dev/sda3
		vgcreate ubuntu-vg /dev/sda3
		lvcreate ubuntu-lv ubuntu-vg 40
		mkfs ext4 /dev/ubuntu-vg/ubuntu-lv
		mke2fs /dev/sda2 fstype:ext4 uuid:$efi_uuid
		mount /dev/ubuntu-vg/ubuntu-lv /
		mkdir /boot
		mount /dev/sda2 /boot
		tar-in $tmp/tree.tar /
	END
	boot_code
}
