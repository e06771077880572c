# shellcheck shell=bash disable=SC2154
# Turns installed containers into machines for QEMU. These functions expect "set -e".

kernel_version=$(ls "$RIG_IMAGE/usr/lib/modules")

# An emulated CPU would take seconds for this, at each boot. Debian 12 packs it with xz,
# and Debian 13 with zstd. The offsets are those of the x86 boot protocol.
unpack_kernel() {
	local packed=$RIG_IMAGE/boot/vmlinuz-$kernel_version tool=xz sectors offset length
	! grep -qx CONFIG_KERNEL_ZSTD=y "$RIG_IMAGE/boot/config-$kernel_version" || tool=zstd
	sectors=$(od -An -j $((0x1f1)) -N 1 -t u1 "$packed")
	read -r offset length < <(od -An -j $((0x248)) -N 8 -t u4 "$packed")
	# The last four bytes are the unpacked size.
	dd if="$packed" skip=$(((sectors + 1) * 512 + offset))B count=$((length - 4))B status=none |
	    $tool -d >"$R/vmlinux"
}

create_initrd() (
	mkdir -p "$R"/initrd.d/{bin,dev,proc,root}
	cd "$R/initrd.d" || exit
	cp "$RIG_IMAGE/bin/busybox" bin
	cp "$rig/drbd/initrd" init
	chroot "$RIG_IMAGE" modprobe -S "$kernel_version" --show-depends -a \
	    virtio_{pci,console,blk,net,rng} ext4 bridge |
	    awk '$1 == "insmod" && !seen[$2]++ { print $2 }' >modules
	xargs -I % cp "$RIG_IMAGE%" . <modules
	find . -name '*.ko.xz' -exec xz -d {} +
	sed -i 's/\.xz$//' modules
	find . | bin/busybox cpio -o -H newc >"$R/initrd" 2>/dev/null
)

install_mock_xl() { # HOST
	local xen=$R/$1/root/xen
	cp -a "$R/xen/$1" "$rig/drbd/guest.py" "$xen"
	ln -s ../guest.py "$xen/$1/guest"
	ln -s /dev/hvc1 "$xen/alarms"
}

create_disks() { # HOST
	local root=$R/$1/root
	cp -r "$rig/drbd/files/." "$root"
	install_mock_xl "$1"
	rm "$root"/usr/local/bin/{vgs,lv*,dmsetup,thin_*,sync,mount} "$root/var/lib/systemd/linger/root"
	rm "$root"/etc/systemd/system/{corosync.service.d/rig.conf,systemd-modules-load.service}
	rm -r "$root/usr/lib/modules/$kernel_version"/kernel/{sound,drivers/{ata,gpu,i2c,input,media,net,scsi}}
	tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
	sed -i 's/usage-count yes/usage-count no/' "$root/etc/drbd.d/global_common.conf"
	# "host add" would let root log in to the peer.
	cp "$R"/laptop/root/root/.ssh/{id_ed25519,known_hosts} "$root/root/.ssh"
	sed -i "s/^$net\(\.[0-9]*\)/&,$net1\1/" "$root/root/.ssh/known_hosts"

	mke2fs -q -t ext4 -E lazy_itable_init=0 -d "$root" "$R/$1/root.raw" 3G >/dev/null
	qemu-img create -q -f qcow2 -F raw -b root.raw "$R/$1/root.qcow2"
	qemu-img create -q -f qcow2 "$R/$1/data.qcow2" 8G
}

# The container's NICs give up their addresses, and become bridges to QEMU's.
connect_qemu() { # HOST
	ip -n "$1" -batch - <<-END
		address flush dev xenbr0
		address flush dev eth1
		link add bridge1 up type bridge
		link set eth1 master bridge1
		tuntap add tap0 mode tap
		tuntap add tap1 mode tap
		tuntap add tap2 mode tap
		link set tap0 up master xenbr0
		link set tap1 up master bridge1
		link set tap2 up address 02:00:00:00:02:01
		address add $service_net.254/24 dev tap2
	END
}

# All but the hosts' disks. The mirror has link 1.
install_pair() {
	local - host
	set -e
	prepare_site
	for host in alpha beta; do
		install_host $host
		connect_qemu $host
	done
	conf_more='refresh = "15 s"; stale = "45 s";'${conf_more:-} configure_xendeck
	sed -i "s/address = \"$net\(.*\)/& migration_address = \"$net1\1/" \
	    "$R/laptop/root/root/.config/xendeck/xendeck.conf"
	unpack_kernel
	create_initrd
}
