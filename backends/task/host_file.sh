# shellcheck shell=sh
# The driver for a directory of files. The name decides the format: a guest can
# write a qcow2 header into its raw disk, so contents are never probed.

is_qcow2() { case $1 in *.qcow2) need qemu-img qemu-utils ;; *) return 1 ;; esac; }
file_exists() { [ -e "$1" ] || [ -L "$1" ]; }
file_remove() { rm -- "$1"; }
file_rename() { mv -T -- "$1" "$2"; }
file_rollback() { mv -T -- "$2" "$1"; }

file_cow() {
	cp --reflink=auto --sparse=auto -- "$1" "$2" && sync "$2" && return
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

file_create() {
	if is_qcow2 "$1"; then qemu-img create -q -f qcow2 "$1" "$2K"; else truncate -s "$2K" "$1"; fi
}

file_resize() {
	idle "$1"
	if is_qcow2 "$1"; then qemu-img resize -q -f qcow2 --shrink "$1" "$2K"; else truncate -s "$2K" "$1"; fi
}

file_size() {
	if is_qcow2 "$1"; then
		qemu-img info -U -f qcow2 "$1" | sed -n 's/^virtual size:.*(\([0-9]*\) bytes)/\1/p' | grep .
	else
		stat -Lc %s -- "$1"
	fi
}

# A qcow2 file is streamed through a raw copy beside it, which has no name.
open_scratch() {
	scratch=$(mktemp "$1.XXXXXX")
	exec 5<>"$scratch"
	rm "$scratch"
	scratch=/proc/self/fd/5
}

file_list() { # TYPE DIRECTORY
	[ -d "$2" ] || return 0
	id=$(findmnt -nro FSTYPE,SOURCE -T "$2" | tail -n 1)
	case $id in nfs* | ceph* | *gluster* | gfs2* | ocfs2*) ;; *) id= ;; esac
	df -Pk "$2" | tail -n 1 | while read -r _ size _ free _; do
		printf 'pool\t%s\t%s\t%s\t%s\t%s\t\n' "$1" "$2" "$size" "$free" "$id"
	done
	for f in "$2"/*; do
		[ -f "$f" ] && size=$(file_size "$f") || continue
		printf 'volume\t%s\t%s\t\t\n' "$f" $((size / 1024))
	done
}
