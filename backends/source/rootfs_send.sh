# shellcheck shell=sh
# Runs on a machine that is imported: writes a tar of its local file systems, and
# names the others on its standard error. With the argument "look" it only names them,
# and the local ones that are encrypted. With "encrypted FOLDER", it runs on the admin
# machine, and succeeds if that folder is encrypted.
PATH=$PATH:/usr/sbin:/sbin

# Local ones are those on a block device, except for media and cluster file systems.
is_local() { # TYPE
	case $1 in
	zfs | ubifs | jffs2) return 0 ;;
	iso9660 | udf | squashfs | gfs2 | ocfs2) return 1 ;;
	esac
	grep -q "^[[:space:]]$1\$" /proc/filesystems
}

# These hold nothing that outlives a reboot, or only show files that are copied.
is_virtual() { # TYPE TARGET
	case $1 in
	proc | sysfs | devtmpfs | devpts | tmpfs | ramfs | cgroup* | securityfs | pstore | bpf | \
	    debugfs | tracefs | configfs | mqueue | hugetlbfs | autofs | binfmt_misc | efivarfs | \
	    selinuxfs | fusectl | rpc_pipefs | nfsd | nsfs | xenfs | overlay | fuse.lxcfs) return 0 ;;
	esac
	case $2 in /snap/* | /run/user/* | /proc/* | /sys/*) return 0 ;; esac
	return 1
}

name_skipped() { # MOUNTS
	printf '%s\n' "$1" | while read -r type target; do
		[ "$target" = / ] || is_local "$type" || is_virtual "$type" "$target" ||
		    printf 'skipped: %s (%s)\n' "$target" "$type"
	done
	# A device with others on top of it belongs to LVM, RAID or an open LUKS.
	parents=$(lsblk -rno PKNAME 2>/dev/null)
	lsblk -rno KNAME,PATH,FSTYPE,MOUNTPOINT 2>/dev/null | while read -r name path type target; do
		case $type in '' | /* | swap | zfs_member | LVM2_member) continue ;; esac
		[ -n "$target" ] || printf '%s\n' "$parents" | grep -qxF "$name" ||
		    printf 'skipped: %s (%s, not mounted)\n' "$path" "$type"
	done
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

is_encrypted() { # TYPE TARGET
	device=$(findmnt -vfno SOURCE -T "$2")
	if [ "$1" = zfs ]; then
		zfs get -Ho value encryption "$device" | grep -qvx -e off -e -
	else
		lsblk -srno TYPE "$device" | grep -qx crypt
	fi
}

name_encrypted() { # MOUNTS
	printf '%s\n' "$1" | while read -r type target; do
		[ "$target" = / ] || is_local "$type" || continue
		! is_encrypted "$type" "$target" 2>/dev/null || printf 'encrypted: %s\n' "$target"
	done
}

# tar sees only a change during its own read of a file, but the files of a database must
# also fit each other. An empty file is a stamp or a lock. A time in the future is from a
# clock that was wrong.
changed_since() { # SECONDS TREES
	found=$(printf '%s\n' "$2" | while IFS= read -r tree; do
		cd / && find "$tree" -xdev -ignore_readdir_race -type f -newerct "@$1" -size +0 \
		    -printf '%C@ %p\n' || exit
	done) || return
	now=$(date +%s)
	printf '%s\n' "$found" | while IFS= read -r line; do
		[ -z "$line" ] || [ "${line%%.*}" -gt "$now" ] || printf '%s\n' "${line#* .}"
	done
}

reported_by_tar() { # MESSAGES
	printf '%s\n' "$1" | sed -n -e 's/^tar: \.\(.*\): file changed as we read it$/\1/p' \
	    -e 's/^tar: \.\(.*\): File removed before we read it$/\1/p' \
	    -e 's/^tar: \.\(.*\): File shrank by .*/\1/p'
}

# A change does no harm to a directory, a log, a temporary file, or the notes that an
# idle system keeps of its clock, its leases, its logins and its daily jobs.
drop_harmless() {
	while IFS= read -r path; do
		case $path in
		/var/log/* | /var/cache/* | /var/tmp/* | /tmp/* | */logs/*.log | *-json.log) ;;
		*/.cache/* | */.*_history | /etc/resolv.conf | /etc/adjtime) ;;
		/var/lib/systemd/* | /var/lib/private/systemd/* | /var/lib/chrony/* | /var/lib/ntp*) ;;
		/var/lib/dhcp*/dhclient* | /var/lib/dhclient/* | /var/lib/dhcpcd*) ;;
		/var/lib/NetworkManager/* | /var/lib/wicked/*) ;;
		/var/lib/wtmpdb/* | /var/lib/lastlog/* | /var/lib/fail2ban/* | /var/lib/sss/mc/*) ;;
		/var/lib/sss/db/cache_* | /var/lib/sss/db/timestamps_*) ;;
		/var/lib/logrotate* | /var/lib/rsyslog/* | /var/spool/rsyslog/* | /var/spool/anacron/*) ;;
		/var/lib/apt/lists/* | /var/lib/PackageKit/* | /var/lib/command-not-found/*) ;;
		/var/lib/update-notifier/* | /var/lib/ubuntu-*/* | /var/lib/landscape/*) ;;
		/var/lib/snapd/state.json | /var/lib/fwupd/* | /var/lib/rhsm/* | /var/lib/[mp]locate/*) ;;
		/var/lib/smartmontools/* | /var/lib/vnstat/* | /var/lib/unbound/root.key) ;;
		/var/backups/dpkg.* | /var/backups/apt.* | /var/backups/alternatives.*) ;;
		'') ;;
		*) [ -d "$path" ] || printf '%s\n' "$path" ;;
		esac
	done
}

if [ "${1-}" = encrypted ]; then
	is_encrypted "$(findmnt -fno FSTYPE -T "$2")" "$2"
	exit
fi
mounts=$(LC_ALL=C.UTF-8 findmnt -lno FSTYPE,TARGET) || exit
name_skipped "$mounts" >&2
if [ "${1-}" = look ]; then
	name_encrypted "$mounts" >&2
	exit 0
fi
trees=$(printf '%s\n' "$mounts" | while read -r type target; do
	case $target in */.zfs/snapshot/*) continue ;; esac
	[ "$target" = / ] || is_local "$type" || continue
	printf '.%s\n' "$target"
	[ "$type" != btrfs ] || subvolumes "$target" || exit
done) || exit
# tar exits with 1 when a file changed while it was read.
exec 3>&1
began=$(date +%s.%N)
said=$(printf '%s\n' "$trees" | LC_ALL=C tar -C / -cf - --one-file-system --numeric-owner --xattrs --sparse \
    --quoting-style=literal --warning=no-file-ignored --warning=no-xdev -T - 2>&1 >&3)
status=$?
[ -z "$said" ] || printf '%s\n' "$said" | grep -v ': [Ff]ile [a-z ]* we read it$' >&2
[ $status -le 1 ] || exit $status
changed=$(changed_since "$began" "$trees") || exit
torn=$(printf '%s\n' "$(reported_by_tar "$said")" "$changed" | drop_harmless | sort -u | head -n 5 | tr '\n' ' ')
[ -n "$torn" ] || exit 0
echo "the copy is torn, since these files changed during it: ${torn% }. Stop the services that write them, and import it again" >&2
exit 1
