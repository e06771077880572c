# shellcheck shell=sh
# Runs on a machine that is imported: writes a tar of its local file systems.
PATH=$PATH:/usr/sbin:/sbin

# Local ones are those on a block device, except for media and cluster file systems.
is_local() { # TYPE
	case $1 in
	zfs | ubifs | jffs2) return 0 ;;
	iso9660 | udf | squashfs | gfs2 | ocfs2) return 1 ;;
	esac
	grep -q "^[[:space:]]$1\$" /proc/filesystems
}

# To tar, a Btrfs subvolume is another file system even if it is not mounted. Its
# root is inode 256. Read-only ones are snapshots.
subvolumes() { # DIRECTORY
	found=$(find "$1" -xdev -ignore_readdir_race -mindepth 1 -type d -inum 256) || return
	printf '%s\n' "$found" | while IFS= read -r path; do
		[ -n "$path" ] && ! findmnt -M "$path" >/dev/null || continue
		[ "$(btrfs property get -ts "$path" ro 2>/dev/null)" != ro=true ] || continue
		printf '.%s\n' "$path"
		subvolumes "$path" || exit
	done
}

mounts=$(LC_ALL=C.UTF-8 findmnt -lno FSTYPE,TARGET) || exit
trees=$(printf '%s\n' "$mounts" | while read -r type target; do
	case $target in */.zfs/snapshot/*) continue ;; esac
	[ "$target" = / ] || is_local "$type" || continue
	printf '.%s\n' "$target"
	[ "$type" != btrfs ] || subvolumes "$target" || exit
done) || exit
# tar exits with 1 when a file changed while it was read.
printf '%s\n' "$trees" | LC_ALL=C tar -C / -cf - --one-file-system --numeric-owner --xattrs --sparse \
    --warning=no-file-ignored --warning=no-file-changed --warning=no-file-removed --warning=no-xdev -T -
[ $? -le 1 ]
