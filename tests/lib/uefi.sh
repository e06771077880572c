# shellcheck shell=bash disable=SC2034,SC2154
# A Linux that boots only by UEFI, with RHEL's boot files, in $tmp/tree and $tmp/disk.
# Its root is ext4, so that libguestfs is not needed.
# shellcheck source=tests/lib/guestdisk.sh
. tests/lib/guestdisk.sh
[ -d /usr/lib/grub/i386-pc ] || skip 'needs the package grub-pc-bin'
id=0123456789abcdef0123456789abcdef

entry() { # VERSION [ARGUMENTS]
	put "boot/loader/entries/$id-$1.conf" "title Linux ($1) 9.6 (Test)" "version $1" 'linux /boot/vmlinuz-5.14' \
	    "initrd /boot/initramfs-5.14.img \$tuned_initrd" "options ${2:-root=/dev/sda3} earlyprintk=ttyS0 entry=$1 \$tuned_params" \
	    "grub_users \$grub_users" 'grub_arg --unrestricted' 'grub_class rhel'
}

grubenv() { # LINE...
	put boot/grub2/grubenv '# GRUB Environment Block' "$@" "$(printf '#%.0s' {1..1024})"
	truncate -s 1024 "$tmp/tree/boot/grub2/grubenv"
}

rhel_tree() {
	rm -rf "$tmp/tree"
	put etc/fstab '/dev/sda3 / ext4 defaults 0 1'
	put boot/grub2/grub.cfg load_env 'insmod blscfg' blscfg
	put boot/config-5.14 CONFIG_{X86_64,XEN_BLKDEV_FRONTEND}=y
	put boot/vmlinuz-5.14 none
	put boot/initramfs-5.14.img none
	entry 5.14.0-70.el9
}

# $table replaces the lines for sfdisk before the root's.
uefi_disk() { # [OPTION OF mke2fs]...
	rm -f "$tmp/disk" && truncate -s 32M "$tmp/disk" &&
	    printf '%b\n' "${table:-label: gpt\nstart=2048, size=4096, type=U, name=\"EFI, a: b\", attrs=RequiredPartition}" \
		'p3 : start=6144, size=57344' | sfdisk -q --no-tell-kernel --no-reread "$tmp/disk" &&
	    mke2fs -qF -t ext4 -d "$tmp/tree" -E offset=$((3 << 20)) "$@" "$tmp/disk" 28M >/dev/null
}
