# shellcheck shell=sh disable=SC2034
# The DRBD driver, for /dev/drbd/by-res/NAME. Our resources have a file each, and
# two LVs named after the minor. A name that is no resource is a backup's snapshot
# of the LV below one. drbd.c runs each change on both hosts.

drbd_file() { echo "/etc/drbd.d/xendeck-${1##*/}.res"; }
drbd_device() { drbdadm sh-dev "${1##*/}" 2>/dev/null; }
drbd_ours() { [ -e "$(drbd_file "$1")" ] || die "xendeck did not create $1, and does not change it"; }
drbd_meta_size() { echo $(($1 / 32768 + 1024))k; }

# The identity is the LV below, which a rename leaves alone.
drbd_look() {
	if [ -e "$(drbd_file "$1")" ] || drbd_device "$1" >/dev/null; then
		lv=$(drbdadm sh-ll-dev "${1##*/}") || exit 1
		present "$(drbd_size "$1" 2>/dev/null || echo 0)" "$lv" '' ok ''
	elif ! resources=$(drbdadm sh-resources 2>&1) && [ "${resources%no resources defined*}" = "$resources" ]; then
		die "$resources"
	elif lv=$(drbd_below "$1"); then
		lvm_look "$lv"
	else
		echo absent
	fi
}

drbd_below() {
	drbdadm sh-ll-dev "${1##*/}" 2>/dev/null && return
	lv=$(drbdadm sh-ll-dev "${1##*..}" 2>/dev/null) && echo "/dev/$(lvm_field vg_name "$lv")/${1##*/}"
}

drbd_size() {
	device=$(drbd_device "$1" || drbd_device "${1##*..}") || die "$1 is no DRBD resource"
	sectors=$(cat "/sys/block/${device##*/}/size") || exit 1
	echo $((sectors * 512))
}

drbd_current() {
	case $(drbdadm role "${1##*/}"):$(drbdadm dstate "${1##*/}") in
	Primary*:UpToDate* | *:UpToDate/UpToDate | *:UpToDate/Outdated | *:UpToDate/Inconsistent) ;;
	*) die "$1 is disconnected or not UpToDate on this host" ;;
	esac
}

drbd_snapshot() { drbd_current "$1" && lvm_snapshot "$(drbd_below "$1")" "$2" "$3"; }

# A secondary's device cannot be opened. The count leaves out internal metadata.
drbd_read() {
	! drbd_device "$1" >/dev/null || drbd_current "$1"
	dd if="$(drbd_below "$1")" bs=1M count="$(drbd_size "$1")" iflag=direct,count_bytes status=none
}

# ADDRESS: prints this node's name, its IPv4 address, and a minor above all in use.
drbd_node() {
	need drbdadm drbd-utils
	address=$(getent ahostsv4 "$1" | awk '!/^127/ { print $1; exit }')
	[ -n "$address" ] || die "DRBD needs an IPv4 address for $1; set the host's migration_address"
	echo "$(uname -n) $address $(($({ echo 99 && drbdadm sh-minor all 2>/dev/null; } | sort -n | tail -n 1) + 1))"
}

drbd_create() { # PATH KIB VG MINOR NODE ADDRESS NODE ADDRESS
	lv=/dev/$3/xdrbd.$4 slow_path=$1
	! lvm_exists "$lv" || die "$lv exists already"
	cat >"$(drbd_file "$1")" <<-END
	resource "${1##*/}" {
	  device /dev/drbd$4;
	  disk $lv;
	  meta-disk $lv.md;
	  net { protocol C; allow-two-primaries yes; }
	  on "$5" { address $6:$((7800 + $4)); }
	  on "$7" { address $8:$((7800 + $4)); }
	}
	END
	lvm_create "$lv" "$2" -
	lvcreate -qq -y -L "$(drbd_meta_size "$2")" -n "${lv##*/}.md" "$3"
	lvm_clear "$lv"
	modprobe drbd
	drbdadm create-md --force "${1##*/}" >/dev/null
	drbdadm up "${1##*/}"
}

# PATH OPERATION: what remains after both hosts have done that operation.
drbd_finish() {
	[ -e "$(drbd_file "$1")" ] || return 0
	timeout 90 drbdsetup wait-connect "$(drbd_device "$1")" >/dev/null || die "$1 does not connect to its peer; check the firewall"
	case $2 in
	create) drbdadm new-current-uuid --clear-bitmap "${1##*/}/0" ;; # both sides are all zeros
	grow) # DRBD resizes only while one side is Primary
		if [ "$(drbdadm role "${1##*/}")" = Secondary/Secondary ]; then
			resource=${1##*/}
			drbdadm primary "$resource"
			trap 'udevadm settle 2>/dev/null || true; drbdadm secondary "$resource"' EXIT
		fi
		drbdadm resize "${1##*/}"
		;;
	esac
}

drbd_remove() {
	lv=$(drbd_below "$1")
	if drbd_device "$1" >/dev/null; then
		drbd_ours "$1"
		drbdadm down "${1##*/}"
		! lvm_exists "$lv.md" || lvm_remove "$lv.md"
	fi
	! lvm_exists "$lv" || lvm_remove "$lv"
	rm -f "$(drbd_file "$1")"
}

drbd_rename() {
	drbd_ours "$1"
	drbdadm down "${1##*/}"
	sed -i "1s/.*/resource \"${2##*/}\" {/" "$(drbd_file "$1")"
	mv "$(drbd_file "$1")" "$(drbd_file "$2")"
	sync "$(drbd_file "$2")" /etc/drbd.d
	drbdadm up "${2##*/}"
}

# The metadata's last extent may have room already.
drbd_grow() {
	drbd_ours "$1"
	lv=$(drbd_below "$1") meta=$(drbd_meta_size "$2") slow_path=$1
	[ "$(size_of "$lv.md" raw)" -ge $((${meta%k} * 1024)) ] || lvm_grow "$lv.md" "${meta%k}"
	[ "$(size_of "$lv" raw)" -ge $(($2 * 1024)) ] || lvm_grow "$lv" "$2"
}

drbd_list() { # VG
	lvm_list_as drbd "$1" "$1" || return 0
	for file in /etc/drbd.d/xendeck-*.res; do
		[ -e "$file" ] || continue
		name=${file#*/xendeck-} sectors=$(cat "/sys/block/$(sed -n 's,^ *device /dev/\(.*\);,\1,p' "$file")/size" 2>/dev/null) || sectors=0
		printf 'volume\t/dev/drbd/by-res/%s\t%s\t\t\n' "${name%.res}" $((sectors / 2))
	done
}
