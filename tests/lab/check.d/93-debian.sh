# shellcheck shell=bash disable=SC2034,SC2154
# Real guests: Debian by cloud-init, an imported Debian root, and an HVM guest
# from an ISO. It downloads Debian 12 from this machine's mirror.
guests='new-deb new-old new-iso'
cleanup() { storage_done; }

login() { # ADDRESS COMMAND
	in_lan ssh -F none -i "$lab_dir/run/id_ed25519" -o BatchMode=yes -o ConnectTimeout=60 \
	    -o StrictHostKeyChecking=accept-new -o "UserKnownHostsFile=$tmp/guests" "root@$1" "$2"
}

# A boot sector that prints "I" on the serial port for ever, slowly:
# mov dx,0x3f8; mov al,'I'; out dx,al; mov al,10; out dx,al; sti; hlt; jmp back.
make_iso() {
	mkdir "$tmp/iso"
	printf '\xba\xf8\x03\xb0I\xee\xb0\n\xee\xfb\xf4\xeb\xf3' >"$tmp/iso/boot"
	truncate -s 2048 "$tmp/iso/boot"
	genisoimage -quiet -b boot -no-emul-boot "$tmp/iso" | on beta 'cat >/var/test.iso'
}

xendeck_ready
storage_ready
make_iso
check "an HVM guest is created with an ISO" ends 0 'runs on beta' \
    xd create --iso /var/test.iso --setup windows -r 128M -f 16M --on beta new-iso
check "and boots from it" console_says beta new-iso '' '^I'
drop_guest beta new-iso

# Outside the lab's network, where the mirror is.
echo 'clusters = ( { name = "c"; hosts = ( { name = "none"; address = "127.0.0.1"; port = 1; } ); } );' >"$tmp/offline.conf"
check "Debian is installed as a template" ends 0 added \
    env XDG_STATE_HOME="$tmp/state" "$build/xendeck" -c "$tmp/offline.conf" template add debian --debootstrap bookworm
check "a VM is created from it" ends 0 'runs on alpha' \
    xd create -t debian -i 10.77.0.141/24 -r 320M -f 1G -s 16M --ssh-key "$lab_dir/run/id_ed25519.pub" --on alpha new-deb

mkdir "$tmp/old"
debugfs -R "rdump / $tmp/old" "$tmp/state/xendeck/templates/debian/disk.raw" 2>/dev/null
rm -r "$tmp/old/boot/grub"
touch "$tmp/old/etc/cloud/cloud-init.disabled"
echo '/dev/md0 / ext4 defaults 0 1' >"$tmp/old/etc/fstab"
tar -C "$tmp/old" -cf "$tmp/old.tar" .
check "a Debian root is imported" ends 0 'fixed /etc/fstab' \
    xd import "$tmp/old.tar" new-old -i 10.77.0.142/24 -r 320M --ssh-key "$lab_dir/run/id_ed25519.pub" --on beta
check "cloud-init has set address, name and key" eventually 900 says '^new-deb$' login 10.77.0.141 hostname
check "and the swap" says xvdb login 10.77.0.141 'cat /proc/swaps'
check "the imported root boots" eventually 900 says '^/dev/xvda$' login 10.77.0.142 'findmnt -no SOURCE /'
