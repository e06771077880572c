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

# FOLDER POOL-FOLDER...: "pool SIZE FREE 0 POOL-FOLDER" if it shares a file system with that,
# "system SIZE FREE" if with / or /var, else "none".
folder_space() {
	if share_blocks "$1" || [ ! -d "$1" ]; then
		echo none
		return
	fi
	device=$(stat -Lc %d -- "$1") || exit 1
	sizes=$(df -Pk -- "$1" | awk 'NR == 2 { print $2, $4 }')
	shift
	for folder; do
		if ! share_blocks "$folder" && [ "$(stat -Lc %d -- "$folder" 2>/dev/null)" = "$device" ]; then
			printf 'pool %s 0 %s\n' "$sizes" "$folder"
			return
		fi
	done
	if stat -Lc %d / /var | grep -qx "$device"; then echo "system $sizes"; else echo none; fi
}
