# shellcheck shell=sh disable=SC2154
# Encryption on a host: which pools lie on dm-crypt, and new zvols that take another's key.

# Whether the host has an open dm-crypt device. Most have none, and start no process here.
has_dm_crypt() {
	for file in "${HEALTH_ROOT:-}"/sys/block/dm-*/dm/uuid; do
		{ read -r dm_uuid <"$file"; } 2>/dev/null || continue
		case $dm_uuid in CRYPT-INTEGRITY* | CRYPT-VERITY*) ;; CRYPT-*) return 0 ;; esac
	done
	return 1
}

# DEVICE...: whether there are some, and each has dm-crypt below it.
are_encrypted() {
	[ $# -gt 0 ] || return 1
	for device; do
		lsblk -nrso TYPE "$device" 2>/dev/null | grep -qx crypt || return 1
	done
}

# shellcheck disable=SC2046 # a list of devices
zfs_is_on_crypt() { are_encrypted $(zpool list -HPv "${1%%/*}" 2>/dev/null | awk '$1 ~ /^\// { print $1 }'); } # DATASET

is_folder_encrypted() { # FOLDER
	mounted=$(findmnt -nrvo FSTYPE,SOURCE -T "$1" | tail -n 1)
	case $mounted in
	zfs\ *) zfs get -Ho value encryption "${mounted#* }" | grep -q ^aes || zfs_is_on_crypt "${mounted#* }" ;;
	*\ /dev/*) has_dm_crypt && are_encrypted "${mounted#* }" ;;
	*) return 1 ;;
	esac
}

print_encrypted() { printf 'encrypted\t%s\n' "$1"; } # the directory of a pool's volumes

# shellcheck disable=SC2046 # lists of groups and devices
crypt_list_groups() {
	has_dm_crypt || return 0
	for group in $(vgs --noheadings -o vg_name); do
		! are_encrypted $(vgs --noheadings -o pv_name "$group") || print_encrypted "/dev/$group"
	done
}

crypt_list_pool() { # TYPE LOCATION
	case $1 in
	zfs) ! { has_dm_crypt && zfs_is_on_crypt "$2"; } || print_encrypted "/dev/zvol/$2" ;;
	dir | qcow2) ! { { has_dm_crypt || [ -e /dev/zfs ]; } && is_folder_encrypted "$2"; } || print_encrypted "$2" ;;
	esac
}

zfs_value() { zfs get -Hpo value "$1" "$2"; } # PROPERTY DATASET

# PATH KIB BLOCK-SIZE OTHER: a blank zvol that the key of its neighbour OTHER opens. ZFS
# cannot copy a key. It can read the same key file again, and a clone shares any key.
zfs_create_like() {
	new=$(dataset "$1")
	key_root=$(zfs_value encryptionroot "$(dataset "$4")") && key_location=$(zfs_value keylocation "$key_root") ||
	    die "cannot find the key of $4"
	case $new in "$key_root"/*) key_location=inherited ;; esac
	case $key_location in
	inherited) zfs_create "$1" "$2" "$3" ;;
	*://*)
		cipher=$(zfs_value encryption "$(dataset "$4")") && key_format=$(zfs_value keyformat "$key_root") || exit 1
		zfs create -s -b "$3" -o "encryption=$cipher" -o "keyformat=$key_format" -o "keylocation=$key_location" \
		    -V "$2K" "$new" </dev/null && await_device "$1"
		;;
	*) zfs_clone_blank "$@" ;;
	esac || exit 1
	case $(zfs_value encryption "$new") in aes-*) ;; *) die "ZFS has not encrypted $1" ;; esac
}

# As zfs_create_like. A copy skips zeros, so none of the old data may remain.
zfs_clone_blank() {
	need blkdiscard util-linux
	zfs_cow "$4" "$1"
	blkdiscard -f "$1" && zpool sync "${new%%/*}" || exit 1
	[ "$(zfs_value logicalreferenced "$new")" -lt 1048576 ] || die "blkdiscard has not emptied $1"
	zfs set "volsize=$((($2 * 1024 + $3 - 1) / $3 * $3 / 1024))K" "$new"
}
