# shellcheck shell=bash
# Disks, all raw files.  Dom0's root is an overlay: the image, read-only and
# shared by all hosts, under the host's own small disk, which also carries what
# makes this host itself (name, address, keys).  Raw matters: what dom0 has
# flushed survives pulling the plug, which QEMU's cached qcow2 metadata does not.

# own_disk HOST: belongs to one image for good, for an overlay's lower layer must
# not change.  A host stays with its image until `lab up` renews it.
own_disk() {
	local dir=$state/hosts/$1
	if [ -e "$dir/own.raw" ] && [ -e "$dir/image/root.ext4" ]; then
		return
	fi
	image_ready
	mkdir -p "$dir"
	if is_plain; then plain_disks "$1"; else overlay_disk "$1"; fi
	ln -sfn "$image" "$dir/image"
}

overlay_disk() {
	local dir=$state/hosts/$1 seed
	seed=$(mktemp -d "$state/seed.XXXXXX")
	write_identity "$1" "$seed/upper"
	mkdir "$seed/work"
	rm -f "$dir/own.raw"
	mke2fs -q -t ext4 -O ^metadata_csum -m 0 -J size=8 \
		-E assume_storage_prezeroed=1,root_owner=0:0 \
		-d "$seed" "$dir/own.raw" 4G >/dev/null
	rm -rf "$seed"
}

# As Debian's installer writes them. beta uses DHCP.
plain_interfaces() {
	printf '%s\n' 'source /etc/network/interfaces.d/*' '' 'auto lo' 'iface lo inet loopback' '' \
		'# The primary network interface'
	local start=allow-hotplug nic=enp0s3
	! has_bond "$1" || start=auto nic=bond0
	echo "$start $nic"
	if [ "$1" = beta ]; then
		echo "iface $nic inet dhcp"
	else
		printf 'iface %s inet static\n\taddress %s/24\n\tgateway 10.77.0.254\n' $nic "$(host_address "$1")"
	fi
	! has_bond "$1" || printf '\t%s\n' 'bond-slaves enp0s3 enp0s5' 'bond-mode active-backup' 'bond-miimon 100'
}

# plain_disks HOST: one that boots, and a blank one. It knows nothing of its peers.
plain_disks() {
	local dir=$state/hosts/$1
	cp "$image/grub" "$dir/own.raw"
	dd if="$image/root.ext4" of="$dir/own.raw" bs=1M seek=1 conv=sparse,notrunc status=none
	dd if="$image/efi.fat" of="$dir/own.raw" bs=1M seek=3073 conv=sparse,notrunc status=none
	truncate -s 4G "$dir/own.raw" "$dir/blank.raw"
	printf '%s\n' 'start=2048, size=3GiB, bootable' 'size=16MiB, type=ef' | sfdisk -q "$dir/own.raw" >/dev/null 2>&1
	echo "$1" >"$dir/hostname"
	plain_interfaces "$1" >"$dir/interfaces"
	debugfs -w -f - "$dir/own.raw?offset=1048576" >/dev/null 2>&1 <<-END
	write "$dir/hostname" /etc/hostname
	write "$dir/interfaces" /etc/network/interfaces
	write "$state/hostkeys/$1" /etc/ssh/ssh_host_ed25519_key
	write "$state/hostkeys/$1.pub" /etc/ssh/ssh_host_ed25519_key.pub
	write "$state/id_ed25519.pub" /root/.ssh/authorized_keys
	END
}

# outdated HOST: its disk belongs to another image than the recipe's
outdated() {
	[ -e "$state/hosts/$1/own.raw" ] && [ ! "$state/hosts/$1/image" -ef "$image" ]
}

# write_identity HOST DIR: this host's files, owned and moded as sshd wants them
write_identity() {
	local h=$1 dir=$2 other
	umask 022
	mkdir -p "$dir"/{etc/ssh,etc/network/interfaces.d,home/ops/.ssh}
	mkdir -m 700 "$dir/root" "$dir/root/.ssh"
	echo "$h" >"$dir/etc/hostname"
	host_address "$h" >"$dir/etc/lab-address"
	printf '%s\n' 'auto xenbr0' 'iface xenbr0 inet static' "  address $(host_address "$h")/24" \
		'  bridge_ports regex e.*' '  bridge_fd 0' '  bridge_maxwait 0' >"$dir/etc/network/interfaces.d/xenbr0"
	{
		echo "127.0.0.1 localhost"
		for other in "${all_hosts[@]}"; do
			echo "$(host_address "$other") $other"
		done
	} >"$dir/etc/hosts"
	install -m 600 "$state/hostkeys/$h" "$dir/etc/ssh/ssh_host_ed25519_key"
	install -m 644 "$state/hostkeys/$h.pub" "$dir/etc/ssh/ssh_host_ed25519_key.pub"
	install -m 600 "$state/id_ed25519" "$dir/root/.ssh/id_ed25519"
	install -m 600 "$state/id_ed25519.pub" "$dir/root/.ssh/authorized_keys"
	install -m 600 "$state/id_ed25519.pub" "$dir/home/ops/.ssh/authorized_keys"
	install -m 644 "$state/known_hosts" "$dir/root/.ssh/known_hosts"
	chmod 700 "$dir/home/ops/.ssh"
	chown -R 1000:1000 "$dir/home/ops"
}

# The disk that every host sees: LVM's volume group "vgs" lives on it.
shared_disk() {
	[ -e "$state/shared.raw" ] || truncate -s 8G "$state/shared.raw"
}

