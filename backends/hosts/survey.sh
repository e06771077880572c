# shellcheck shell=sh disable=SC2154
# What a server reports before and during its set-up: see core/hosts/server.h.
# It changes nothing. A query that fails ends the survey.

survey_machine() {
	fact machine boot "$(cat "$root/proc/sys/kernel/random/boot_id")"
	fact machine name "$(cat "$root/proc/sys/kernel/hostname")"
	fact machine memory "$(awk '$1 == "MemTotal:" { print $2 }' "$root/proc/meminfo")"
	# shellcheck disable=SC1091
	fact machine system "$(. "$root/etc/os-release" && echo "$ID ${VERSION_ID:-testing}") $(uname -m)"
	awk '$1 == "vendor_id" { print "cpu\tvendor\t" $3 }
	    $1 == "flags" { for (i = 3; i <= NF; i++) print "cpu\t" $i "\tyes"; exit }' "$root/proc/cpuinfo"
	has dpkg-query || return 0
	# shellcheck disable=SC2016
	packages=$(dpkg-query -W -f '${db:Status-Status} ${Package} ${Provides}\n')
	printf '%s\n' "$packages" | awk '$1 == "installed" { print "package\t" $2 "\tyes" }
	    $1 == "installed" && / time-daemon/ { print "package\ttime-daemon\tyes" }'
}

disc_sources() { grep -ls "$disc_line" "$root"/etc/apt/sources.list "$root"/etc/apt/sources.list.d/*.list; }

# Without a mirror, the installer leaves its disc, and at most the updates.
# shellcheck disable=SC1091
survey_sources() {
	fact apt disc "$(disc_sources | sed -n 1p)"
	grep -qs cdrom: "$root/etc/apt/sources.list" || return 0
	grep -hsE '^[[:space:]]*(deb[[:space:]]|URIs:)' "$root"/etc/apt/sources.list "$root"/etc/apt/sources.list.d/*.list \
	    "$root"/etc/apt/sources.list.d/*.sources | grep -qvE 'cdrom:|-security|-updates' ||
	    fact apt no-mirror "$(. "$root/etc/os-release" && echo "${VERSION_CODENAME:-RELEASE}")"
}

survey_fitness() {
	! has libvirtd && ! has pveversion ||
	    fact obstacle manager 'libvirt or Proxmox is installed, and its VMs would not start under Xen; remove it first'
	[ -f "$root/boot/grub/grub.cfg" ] || fact obstacle loader 'it does not boot through GRUB; install GRUB, or boot Xen yourself'
	# The value follows four bytes of attributes.
	case $(od -An -tu1 "$root"/sys/firmware/efi/efivars/SecureBoot-* 2>/dev/null) in
	*' 1') fact obstacle firmware 'Xen does not boot with Secure Boot; switch that off in the firmware' ;;
	esac
	grep -qwE 'vmx|svm' "$root/proc/cpuinfo" ||
	    fact caveat cpu 'has no VT-x or AMD-V enabled, so it can only run PV guests'
	! grep -qs '^[^#]' "$root/etc/crypttab" || fact caveat crypt 'may ask for a passphrase at boot'
}

survey_xen() {
	fact setting autoballoon "$(setting /etc/xen/xl.conf autoballoon)"
	for key in XENDOMAINS_SAVE XENDOMAINS_AUTO; do
		folder=$(setting /etc/default/xendomains $key)
		fact setting $key "$folder"
		for file in ${folder:+"$root$folder"/*}; do
			[ ! -f "$file" ] || fact autostart file "$file"
		done
	done
	if ! runs_xen; then
		survey_fitness
		return
	fi
	if ! info=$(timeout 60 xl info) || ! domains=$(timeout 60 xl list); then
		die 'it runs under Xen, but xl does not work there'
	fi
	printf '%s\n' "$info" | sed -n "s/^\([a-z_]*\) *: /xen$tab\1$tab/p"
	printf '%s\n' "$domains" | awk 'NR > 2 { print "guest\t" $1 "\tyes" }'
}

setting() { # FILE KEY
	[ ! -f "$root$1" ] ||
	    sed -n "s/#.*//; s/^[[:space:]]*$2[[:space:]]*=//p" "$root$1" | tail -n 1 | tr -d "\"'; \t"
}

sector_size() { lsblk -dnro LOG-SEC "$1" 2>/dev/null; } # DEVICE

survey_storage() {
	! has lsblk || lsblk -dnro WWN | awk 'NF { print "wwn\t" $1 "\tyes" }'
	[ ! -d "${thin_hook%/*}" ] || [ -x "$thin_hook" ] || ! has update-initramfs || fact initrd checks-mappings yes
	has vgs || return 0
	groups=$(vgs --noheadings --nosuffix --units k -o vg_name,vg_uuid,vg_free)
	volumes=$(lvs --noheadings -o lv_full_name,lv_attr)
	printf '%s\n' "$groups" | awk 'NF { print "group\t" $1 "\t" $2; print "free\t" $1 "\t" $3 }'
	printf '%s\n' "$volumes" | awk 'NF { print "volume\t" $1 "\t" $2 }'
	# It only serves a warning, and a group may lack a disk. The largest comes first.
	vgs --noheadings -o vg_name,pv_name | while read -r group device _; do
		fact sector "$group" "$(sector_size "$device")"
	done | sort -k 3nr
}

# DEVICE. A guest's disk, or an encrypted one, may hold data without a signature.
survey_disk() {
	if ! tree=$(lsblk -nro TYPE "$1" 2>/dev/null); then
		fact disk used 'there is no such disk'
		return
	fi
	signatures=$(wipefs --noheadings -O TYPE "$1")
	bytes=$(lsblk -bdnro SIZE "$1") number=$(lsblk -dnro MAJ:MIN "$1")
	fact disk wwn "$(lsblk -dnro WWN "$1")"
	if [ -n "$signatures" ]; then
		fact disk used "it holds data (${signatures%%[!A-Za-z0-9_]*})"
	elif [ "$(printf '%s\n' "$tree" | wc -l)" != 1 ]; then
		fact disk used 'it has partitions, or another device uses it'
	elif is_guest_disk "$1" "$number"; then
		fact disk used 'a VM uses it'
	elif lsblk -nrso TRAN "$1" | grep -qxE 'iscsi|fc|fcoe'; then
		fact disk used 'it is on a SAN, which other hosts may share'
	elif ! cmp -s -n 1048576 "$root$1" /dev/zero; then
		fact disk used 'its first MiB is not zero, so it may hold data; if it does not, zero that'
	else
		fact disk blank $((bytes / 1024))
		fact disk sector "$(sector_size "$1")"
	fi
}

# Only local disks of which udev knows no content are read.
survey_blank_disks() {
	has lsblk || return 0
	for device in $(lsblk -dnpro NAME,RM,RO,TRAN,PTTYPE,FSTYPE |
	    awk -F '[ ]' '$1 ~ /^.dev.(sd|vd|nvme)/ && $2 $3 $5 $6 == "00" && $4 !~ /iscsi|fc/ { print $1 }'); do
		survey_disk "$device" 2>/dev/null | sed -n "s|^disk${tab}blank|blank$tab$device|p"
	done
}

is_guest_disk() { # DEVICE MAJOR:MINOR
	grep -qsx "$(printf %x:%x "${2%:*}" "${2#*:}")" "$root"/sys/bus/xen-backend/devices/vbd-*/physical_device ||
	    grep -qsRwF --include='*.cfg' -e "$1" -e "$(readlink -m "$1")" "$root/etc/xen"
}

survey_vlans() {
	script=$root/etc/xen/scripts/vif-xendeck-vlan
	if [ -x "$script" ]; then
		if grep -q setup_bridge_port "$script"; then fact vlan script yes; else fact vlan outdated yes; fi
	fi
	! grep -qsRF --include='*.cfg' --include='*.public' vif-xendeck-vlan \
	    "$root/etc/xen" "${COPIES_DIR:-$root/var/lib/xendeck-copies}" || fact vlan wanted yes
}

survey_filter() { # KIND PATTERN
	[ ! -x "${FILTER_ROOT:-}/etc/xen/scripts/vif-$1-filtered" ] || fact filter "$1" yes
	! grep -qsRE --include='*.cfg' --include='*.public' "vif-($2)-(filtered|trunk)" \
	    "$root/etc/xen" "${COPIES_DIR:-$root/var/lib/xendeck-copies}" || fact filtered "$1" yes
}

survey() { # DEVICE or ""
	[ -w "$root/etc" ] || die 'the login is not root; give the host as root@HOST, or as USER@HOST for sudo'
	interfaces=/dev/null
	survey_machine
	survey_sources
	survey_grub
	survey_xen
	survey_guest_logs
	[ -z "$(open_isos)" ] || fact isos open yes
	survey_storage
	survey_blank_disks
	[ -z "$1" ] || survey_disk "$1"
	survey_bridges
	survey_uplink
	survey_forwarding
	survey_vlans
	survey_filter bridge '[a-z-]+'
	survey_filter nat 'nat|route'
	echo surveyed
	cat "$interfaces"
}
