# shellcheck shell=sh disable=SC2154
# What a backup store on this host shares its space with. host.sh describes the operations.

find_store_lv() { [ "$lv_name" != "$sought" ] || store_group=$lv_group store_pool=$lv_pool; }

print_store_pool() {
	[ "$lv_group/$lv_name" = "$store_group/$store_pool" ] || return 0
	count_used
	echo "pool $lv_kib $((lv_kib - used)) ${lv_metadata%.*} $lv_group/$lv_name"
}

# NAME of a volume: "pool SIZE FREE METADATA-PERCENT POOL" if it is in a thin or ZFS pool,
# else "none". lvs fails for any sick group, which matters only if the volume is not found.
volume_space() {
	sought=$1 store_group='' store_pool='' listed=yes
	if command -v lvs >/dev/null; then
		rows=$(lvm_rows) || listed=no
		each_lv find_store_lv "$rows"
		[ -z "$store_pool" ] || { each_lv print_store_pool "$rows" && return; }
	fi
	if [ -e /dev/zfs ] && command -v zfs >/dev/null; then
		rows=$(zfs list -H -t volume -o name) || listed=no
		if zvol=$(printf '%s\n' "$rows" | grep -m 1 "/$1\$"); then
			sizes=$(zfs list -Hp -o used,available "${zvol%/*}") || exit 1
			echo "pool $(((${sizes%"$tab"*} + ${sizes#*"$tab"}) / 1024)) $((${sizes#*"$tab"} / 1024)) 0 ${zvol%/*}"
			return
		fi
	fi
	[ "$listed" = yes ] || [ -n "$store_group" ] || exit 1
	echo none
}

# FOLDER: "system SIZE FREE" if it is on the file system of / or /var, else "none".
folder_space() {
	if share_blocks "$1" || [ ! -d "$1" ] || ! stat -Lc %d / /var | grep -qx "$(stat -Lc %d -- "$1")"; then
		echo none
		return
	fi
	df -Pk -- "$1" | awk 'NR == 2 { print "system", $2, $4 }'
}
