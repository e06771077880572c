# shellcheck shell=sh disable=SC2154
# A host's PCI devices: see backends/task/passthrough.c. Tests set UPDATE_ROOT.
pci_root=${UPDATE_ROOT:-}

# SYSFS-FOLDER of a disk or partition. The kernel refuses to open one exclusively
# that is mounted, or part of swap, LVM, RAID or ZFS. Guests and sbd claim none.
pci_disk_is_used() {
	read -r number <"$1/dev" || return 0
	node=/dev/${1##*/}
	! perl -MFcntl -e 'sysopen F, shift, O_RDONLY | O_EXCL | O_NONBLOCK or exit 1' "$pci_root$node" ||
	    grep -qsx "$(printf %x:%x "${number%:*}" "${number#*:}")" "$pci_root"/sys/bus/xen-backend/devices/vbd-*/physical_device ||
	    grep -qs ID_FS_TYPE=LVM2_member "$pci_root/run/udev/data/b$number" ||
	    [ -n "$(find "$pci_root"/proc/[0-9]*/fd -lname "$node" -print -quit)" ]
} 2>/dev/null

# ADDRESS: sets obstacle if the host needs a disk or NIC below it. With multipath, an
# NVMe controller has only the hidden nvme0c0n1 of nvme0n1.
pci_find_use() {
	for child in $pci_children; do
		case $child in */"$1"/*) ;; *) continue ;; esac
		case $child in
		*/net/*)
			read -r flags <"$child/flags"
			[ $((flags & 1)) = 0 ] || obstacle="the host uses its NIC ${child##*/}"
			;;
		*/nvme*c[0-9]*n[0-9]*)
			child=${child##*/}
			child=${child%c*}n${child##*n}
			for part in "$pci_root/sys/class/block/$child"*; do
				! pci_disk_is_used "$part" || obstacle="the host uses its disk $child"
			done
			;;
		*) ! pci_disk_is_used "$child" || obstacle="the host uses its disk ${child##*/}" ;;
		esac
		[ -z "$obstacle" ] || return 0
	done
}

pci_look() { # SYSFS-FOLDER
	address=${1##*/} obstacle='' driver='' holder='' title='' console=''
	read -r class <"$1/class"
	read -r vendor <"$1/vendor"
	read -r model <"$1/device"
	# The mainboard's own. Accelerators share class 0880 with Intel's uncore and HP's iLO.
	case $class:$vendor in 0x0[56]* | 0x080* | 0x0880*:0x8086 | 0x0880*:0x103c | 0x1101*) return 0 ;; esac
	[ ! -f "$1/boot_vga" ] || read -r console <"$1/boot_vga"
	[ ! -L "$1/driver" ] || driver=$(readlink "$1/driver")
	pci_find_use "$address"
	[ ! -L "$1/virtfn0" ] || obstacle='it has virtual functions'
	case $pci_info in *directio*) ;; *) obstacle=${obstacle:-Xen has no IOMMU} ;; esac
	case $pci_attached in *" $address="*)
		holder=${pci_attached#*" $address="}
		holder=$(xl domname "${holder%%[!0-9]*}")
		;;
	esac
	[ ! -f "$pci_root/run/udev/data/+pci:$address" ] ||
	    title=$(sed -n 's/^E:ID_MODEL_FROM_DATABASE=//p' "$pci_root/run/udev/data/+pci:$address")
	id=${vendor#0x}:${model#0x}
	printf 'pci\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "$address" "$id" "${driver##*/}" "$obstacle" "$holder" "${title:-$id}" "$console"
}

pci_list() { # [ADDRESS]
	pci_info=$(xl info)
	pci_attached=$(xenstore-ls -f /local/domain/0)
	pci_attached=$(printf '%s\n' "$pci_attached" | sed -n 's|^/local/domain/0/backend/pci/\([0-9]*\)/0/dev-[0-9]* = "\([^"]*\)".*| \2=\1|p')
	pci_children=$(readlink -m "$pci_root"/sys/class/net/* "$pci_root"/sys/class/block/*)
	for folder in "$pci_root/sys/bus/pci/devices/${1:-}"*; do
		[ ! -d "$folder" ] || pci_look "$folder"
	done
}

pci_reserve() { modprobe xen-pciback && xl pci-assignable-add "$1"; } >&2
pci_release() { xl pci-assignable-remove -r "$1"; } >&2

pci_plug() { # COMMAND ADDRESS VM
	found=$(domain "$3")
	[ "$found" != absent ] || die "$3 is not running here"
	xl "$1" "${found%% *}" "$2" >&2
}
pci_attach() { pci_plug pci-attach "$@"; }
pci_detach() { pci_plug pci-detach "$@"; }

# SYSFS-FOLDER of a virtual function, which no boot preserves. The unit waits for the
# card's driver, and creates as many as there are now, unless something else has.
pci_function_lines() {
	card=$(readlink -e "$1/physfn")
	read -r functions <"$card/sriov_numvfs"
	read -r card_kind <"$card/modalias"
	cat <<-END
	ExecStartPre=grep -qxF $card_kind $card/modalias
	ExecStartPre=sh -c 'until [ -e $1 ]; do grep -qx 0 $card/sriov_numvfs && echo $functions >$card/sriov_numvfs || sleep 1; done'
	END
}

# ADDRESS: reserves it at each boot, before anything can start a VM. A new card can
# change the addresses, so only the same kind of device behind the same port is taken.
pci_keep() {
	unit=$pci_root/etc/systemd/system/xendeck-pci-$1.service
	place=$(readlink -e "$pci_root/sys/bus/pci/devices/$1/modalias")
	read -r kind <"$place"
	first='' after=''
	if [ -L "${place%/*}/physfn" ]; then
		first=$(pci_function_lines "${place%/*}")
		after=' network.target sysfsutils.service'
	fi
	umask 022
	cat >"$unit" <<-END
	[Unit]
	Description=Reserve the PCI device $1 for a VM
	After=xen.service xenstored.service$after
	Before=xendomains.service pacemaker.service xendeck-guard.service ssh.service
	[Service]
	Type=oneshot
	RemainAfterExit=yes
	TimeoutStartSec=60
	$first
	ExecStart=grep -qxF $kind $place
	ExecStart=modprobe xen-pciback
	ExecStart=xl pci-assignable-add $1
	[Install]
	WantedBy=multi-user.target
	END
	systemctl -q --no-reload enable "${unit##*/}"
	[ -L "${unit%/*}/multi-user.target.wants/${unit##*/}" ] || die "${unit##*/} was not enabled"
	sync -f "$unit"
}

pci_forget() { # ADDRESS
	units=$pci_root/etc/systemd/system
	rm -f "$units/multi-user.target.wants/xendeck-pci-$1.service" "$units/xendeck-pci-$1.service"
}
