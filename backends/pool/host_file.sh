# shellcheck shell=sh disable=SC2154
# The driver for a directory of files. The caller names the format: a guest can
# write a qcow2 header into its raw disk, so contents are never probed.

file_remove() { rm -- "$1" && sync "${1%/*}/"; }
file_rename() { mv -T -- "$1" "$2" && sync "${2%/*}/"; }
file_rollback() { file_rename "$2" "$1"; }

file_look() { # PATH FORMAT
	[ -d "${1%/*}/" ] || die "the directory ${1%/*} is missing"
	if inode=$(stat -c %i -- "$1" 2>&1); then
		bytes=0
		[ ! -e "$1" ] || bytes=$(file_size "$1" "$2") || exit 1
		present "$bytes" "$inode" '' ok ''
	else
		case $inode in *': No such file or directory') echo absent ;; *) die "$inode" ;; esac
	fi
}

file_cow() {
	go_slowly "$2"
	cp --reflink=always -- "$1" "$2" 2>/dev/null || { cp --sparse=auto -- "$1" "$2" && cmp -- "$1" "$2" >&2; } && sync "$2" && return
	rm -f -- "$2"
	exit 1
}

file_snapshot() {
	if ! is_attached "$1"; then
		file_cow "$1" "$2"
	elif ! cp --reflink=always -- "$1" "$2" 2>/dev/null; then
		rm -f -- "$2"
		die "the file system of $1 has no snapshots; stop the VM first (backup: --mode stop)"
	fi
}

# PATH SNAPSHOT: prints "no" if its file system refuses reflinks as such.
file_reflinks() {
	why=$(cp --reflink=always -- "$1" "$2" 2>&1) || :
	rm -f -- "$2"
	case $why in *'not supported' | *'cross-device link' | *'ioctl for device') echo no ;; esac
}

file_create() { # PATH KIB THIN-POOL FORMAT
	case $4 in
	raw) truncate -s "$2K" "$1" ;;
	*) need qemu-img qemu-utils && qemu-img create -q -f "$4" "$1" "$2K" ;;
	esac
}

file_grow() { idle "$1" && file_shrink "$@"; }
file_shrink() { # PATH KIB FORMAT
	case $3 in
	raw) truncate -s "$2K" "$1" ;;
	*) need qemu-img qemu-utils && qemu-img resize -q -f "$3" --shrink "$1" "$2K" ;;
	esac
}

file_headroom() { # PATH PERCENT
	df -Pk -- "${1%/*}/" | awk -v limit="$2" 'NR > 1 && $4 * 100 > $2 * (100 - limit) { fine = 1 } END { exit !fine }' ||
	    die "the file system of $1 is nearly full; extend it, or see what could be freed: xendeck status"
}

file_size() { # PATH FORMAT
	case $2 in
	raw) stat -Lc %s -- "$1" ;;
	*) need qemu-img qemu-utils && qemu-img info -U -f "$2" "$1" | sed -n 's/^virtual size:.*(\([0-9]*\) bytes)/\1/p' | grep . ;;
	esac
}

# DIRECTORY PATTERN. A name with a tab or a newline would break the listing's lines.
file_volumes() {
	files=$(find -L "$1/" -mindepth 1 -maxdepth 1 -type f -name "$2" ! -name "$(printf '*[\t\n]*')" -printf '%f\t%s\t%k\n') || exit 1
	printf '%s\n' "$files" | directory=$1 awk -F '\t' 'NF {
	    printf "volume\t%s/%s\t%.0f\t\t\t\t%s\n", ENVIRON["directory"], $1, int($2 / 1024), $3 }'
}

file_volumes_if_any() { # DIRECTORY PATTERN
	for first in "$1"/$2; do
		[ ! -e "$first" ] || { file_volumes "$@" && return; }
	done
}

# PATH FORMAT: the size that its guest sees, and every file below it.
file_describe() {
	[ -f "$1" ] || return 0
	if ! info=$(qemu-img info -U -f "$2" --backing-chain "$1" 2>/dev/null || qemu-img info -U -f "$2" "$1" 2>/dev/null); then
		printf 'depends\t%s\t\tunknown\n' "$1"
		return
	fi
	printf '%s\n' "$info" | path=$1 awk '/^virtual size:/ && !seen++ {
	    printf "image\t%s\t%.0f\n", ENVIRON["path"], int(substr($(NF - 1), 2) / 1024) }'
	printf '%s\n' "$info" | sed -n 's/^backing file: .* (actual path: \(.*\))$/\1/p; t; s/^backing file: //p; s/^ *data file: //p' |
	    while IFS= read -r base; do
		    printf 'depends\t%s\t%s\toverlay\n' "$1" "$(realpath -ms -- "$base")" "$1" "$(realpath -m -- "$base")"
	    done
}

# FILE-SYSTEM DIRECTORY: sets reflinks, to nothing if it has them. A listing writes no file to try it.
judge_reflinks() {
	reflinks=maybe-reflinks
	case $1 in
	btrfs | bcachefs) reflinks= ;;
	ext[234] | f2fs | jfs | reiserfs | tmpfs | vfat | exfat | ntfs* | fuse* | nfs | gfs2 | ceph) reflinks=no-reflinks ;;
	xfs)
		case $(xfs_info "$2" 2>/dev/null) in
		*reflink=1*) reflinks= ;;
		*reflink=0*) reflinks=no-reflinks ;;
		esac
		;;
	esac
}

file_list() { # TYPE DIRECTORY
	id=$(findmnt -nro FSTYPE,SOURCE -T "$2" | tail -n 1)
	judge_reflinks "${id%% *}" "$2"
	case $id in nfs* | ceph* | *gluster* | gfs2* | ocfs2*) ;; *) id= ;; esac
	space=$(df -Pk "$2") || exit 1
	printf '%s\n' "$space" | tail -n 1 | while read -r _ size _ free _; do
		printf 'pool\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "$1" "$2" "$size" "$free" "$id" "$reflinks" "$(realpath -- "$2")"
	done
	file_volumes "$2" '[!.]*' || exit 1
	for image in "$2"/*.qcow2; do
		case $raw_files in *"$newline$image$newline"*) ;; *) file_describe "$image" qcow2 ;; esac
	done
}
