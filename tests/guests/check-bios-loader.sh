#!/bin/bash
# Under SeaBIOS, the loader of a UEFI-only Linux starts the kernel that the guest's own GRUB would.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/uefi.sh
. tests/lib/uefi.sh
need qemu-system-x86_64 mcopy
kernels=(/boot/vmlinuz-*)

adapt() { prepare 0 setup=import type=hvm loader=yes "$@"; }
boots() { # REGEX of the kernel's arguments
	: >"$tmp/out"
	setsid qemu-system-x86_64 -accel tcg -m 256 -nodefaults -vga std -display none -serial "file:$tmp/out" \
	    -drive "file=$result,format=raw,if=virtio" &
	pid=$!
	until_true 120 grep -qaE 'BIOS-e820|grub( rescue)?>|Press any key' "$tmp/out" || fail 'no kernel starts'
	kill "$pid"
	ends 0
	lacks out 'error:'
	says out "Command line: .*$1"
}

rhel_tree
cp "${kernels[0]}" "$tmp/tree/boot/vmlinuz-5.14"
for version in "0-rescue-$id" 5.14.0-570.{el9,9.1.el9_6,12.1.el9_6}; do entry "$version" 'acpi_osi="!Windows 2012"'; done

round='a stale saved entry, on MBR'
grubenv saved_entry=gone
table='label: dos\nstart=2048, size=4096, type=ef' uefi_disk
adapt
boots '"acpi_osi=!Windows 2012" .*entry=5.14.0-570.12.1'

round='grub2-reboot, with a password'
grubenv "saved_entry=$id-5.14.0-70.el9" next_entry=1 'tuned_params=a=1 b=2'
put boot/grub2/user.cfg GRUB2_PASSWORD=grub.pbkdf2.sha512.1.AA.BB
uefi_disk
adapt
boots 'entry=5.14.0-570.9.1'
boots 'root=/dev/xvda3 .*entry=5.14.0-70.el9 a=1 b=2 '

# Moves GRUB's files to the EFI partition.
old_rhel_disk() {
	mkdir -p "$tmp/EFI/redhat" "$tmp/tree/boot/efi"
	mv "$tmp"/tree/boot/grub2/* "$tmp/EFI/redhat"
	ln -s ../efi/EFI/redhat/grubenv "$tmp/tree/boot/grub2"
	put etc/fstab '/dev/sda3 / ext4 defaults 0 1' '/dev/sda1 /boot/efi vfat umask=0077 0 2'
	uefi_disk && mformat -i "$tmp/disk@@1M" -T 4096 -h 64 -s 32 :: && mcopy -s -i "$tmp/disk@@1M" "$tmp/EFI" ::
	rm "$tmp/tree/boot/grub2/grubenv"
}

round='RHEL 8, on a larger disk'
entry 4.18 "\$kernelopts"
grubenv "saved_entry=$id-4.18" 'kernelopts=root=/dev/sda3 ro'
old_rhel_disk
adapt kb=65536
says out '^grew the root'
lacks out 'fixed /boot/grub2/grubenv'
boots 'root=/dev/xvda3 ro .*console=ttyS0.* entry=4.18'

round='RHEL 7'
grubenv saved_entry=second
put boot/grub2/grub.cfg load_env "set default=\"\${saved_entry}\"" 'terminal_output console' 'set timeout=1' 'menuentry first { false; }' \
    'menuentry second {' 'insmod all_video' 'set gfxpayload=keep' 'insmod gzio' 'insmod part_gpt' "set root='hd0,gpt3'" \
    'linuxefi /boot/vmlinuz-5.14 earlyprintk=ttyS0 entry=second' 'initrdefi /boot/initramfs-5.14.img' '}'
old_rhel_disk
adapt
boots 'entry=second .*console=ttyS0'
exit $bad
