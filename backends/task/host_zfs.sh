# shellcheck shell=sh
# The driver for ZFS volumes. A snapshot comes with a clone, so that it has a
# device like any other volume.

dataset() { echo "${1#/dev/zvol/}"; }
zfs_origin() { zfs get -Ho value origin "$(dataset "$1")"; }
zfs_exists() { zfs list "$(dataset "$1")" >/dev/null 2>&1; }
zfs_resize() { zfs set "volsize=$2K" "$(dataset "$1")"; }
zfs_create() { zfs create -s -V "$2K" "$(dataset "$1")" && await_device "$1"; }
zfs_rename() { zfs rename "$(dataset "$1")" "$(dataset "$2")" && await_device "$2"; }
zfs_rollback() { zfs rollback "$(zfs_origin "$2")" && zfs_remove "$2"; }
zfs_snapshot() { zfs_cow "$1" "$2"; }

await_device() {
	for _ in $(seq 150); do
		[ ! -b "$1" ] || return 0
		sleep 0.2
	done
	die "udev has not made $1"
}

# The deferred destroy removes the snapshot together with its clone.
zfs_cow() {
	snapshot=$(dataset "$1")@${2##*/}
	zfs snapshot "$snapshot" && zfs clone "$snapshot" "$(dataset "$2")" && zfs destroy -d "$snapshot" || exit 1
	await_device "$2"
}

# The newest clone inherits the snapshots that all clones depend on.
zfs_remove() {
	heir=$(zfs list -H -t snapshot -S createtxg -o clones "$(dataset "$1")" | grep -m 1 /) || heir=
	[ -z "$heir" ] || zfs promote "${heir%%,*}"
	zfs destroy "$(dataset "$1")"
}

zfs_list() {
	zfs list -Hp -d 1 -o name,type,used,available,volsize "$1" 2>/dev/null | awk -F '\t' '
	    NR == 1 { printf "pool\tzfs\t%s\t%.0f\t%.0f\t\t\n", $1, ($3 + $4) / 1024, $4 / 1024 }
	    $2 == "volume" { printf "volume\t/dev/zvol/%s\t%.0f\t\t\n", $1, $5 / 1024 }'
}
