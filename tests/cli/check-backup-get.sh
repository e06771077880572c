#!/bin/bash
# backup get and backup ls give out the guest's files, or say which are missing. libguestfs and
# borg mount are stand-ins here; check-backup-files.sh has the real ones.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh

mkdir "$tmp/lib" "$tmp/bin" "$tmp/outside"
cc -shared -fPIC -o "$tmp/lib/libguestfs.so.0" tests/fixtures/guestfs.c
export LD_LIBRARY_PATH=$tmp/lib LIBGUESTFS_BACKEND_SETTINGS=force_tcg GUEST=$tmp/guest
id=20270104T020000Z
cache=$XDG_STATE_HOME/xendeck/backup-cache/c/db
mkdir -p "$repository"
: >"$repository/config"
ln -s /bin/true "$tmp/bin/fusermount3"
install /dev/fd/0 "$tmp/bin/borg" <<END
#!/bin/sh
for last; do :; done
case " \$* " in
*' list '*) echo '{"archives": [{"name": "$id.manifest", "comment": "1 crash"}]}' ;;
*' --stdout '*) cat $GUEST/manifest ;;
*' --dry-run '*) cat $GUEST/reread >&2 && exit 2 ;;
*' mount '*)
	! cat $GUEST/unmountable >&2 2>/dev/null || exit 2
	trap 'kill \$!; umount "\$last"; exit' TERM
	mount --bind /run/archives "\$last"
	sleep 600 &
	wait
	;;
esac
END
PATH=$tmp/bin:$PATH

# The guest has a root, a /home on a partition of its own, and a disk that it does not mount.
site=$GUEST/sda1/srv/site
mkdir -p "$site/sub" "$GUEST"/sda1/{etc,home,nfs} "$GUEST"/{sdb/alice,sdc1/spare} "/run/archives/$id."{xvda/a/xvda,xvda2,xvdc}
head -c 512 /dev/urandom | tee "/run/archives/$id."{xvda/a/xvda/00000000,xvda2/stdin,xvdc/stdin} >/dev/null
printf 'format\t1\ndisk\txvda\t512\ndisk\txvdc\t512\ndisk\txvda2\t512\n' >"$GUEST/manifest"
echo /dev/sda1 >"$GUEST/roots"
echo '/ /dev/sda1 /home /dev/xvda2' >"$GUEST/mountpoints"
echo '/dev/sda1 ext4 /dev/sda2 swap /dev/sdb ext4 /dev/sdc1 ntfs /dev/sdc2 unknown /dev/vg/old xfs' >"$GUEST/filesystems"
printf '%s\n' '/dev/xvda2 /home ext4 defaults' 'nas:/a /nfs nfs ro' 'proc /proc proc ro' '/dev/sr0 /srv auto noauto' >"$GUEST/sda1/etc/fstab"
truncate -s 1M "$site/large"
head -c 100K /dev/urandom >>"$site/large"
echo root >"$site/sub/setuid"
chmod 4750 "$site/sub/setuid"
touch -d '2020-02-03 04:05' "$site/sub/setuid"
ln -s "$tmp/outside" "$site/link"
echo note >"$GUEST/sdb/alice/note"

get() { # CODE PATH [REGEX]
	[ "${keep:-}" ] || rm -rf "$tmp/got"
	deck "$1" c task get_files cluster=c vm=db backup=$id "path=$2" "to=$tmp/got" "stage=$tmp/got/.stage"
	cat "$tmp/err" >>"$tmp/out"
	says out "${3:-^wrote }"
}
gets_nothing() { # PATH REGEX
	get 1 "$@"
	[ -z "$(ls "$tmp/got" 2>/dev/null)" ] || unsafe 'it gave out a part as the whole'
}
list() { # PATH REGEX
	deck 0 c task list clusters=c vm=db backups=files "path=$1"
	says out "$2"
}
with() { # FILE TEXT COMMAND...
	[ ! -e "$GUEST/$1" ] || mv "$GUEST/$1" "$tmp/usual"
	echo "$2" >"$GUEST/$1"
	"${@:3}"
	rm "$GUEST/$1"
	[ ! -e "$tmp/usual" ] || mv "$tmp/usual" "$GUEST/$1"
}

round='a folder'
mkfifo "$site/pipe"
get 0 /srv/site '3 files, .*left out: 1 devices'
[ "$(xargs <"$GUEST/drives")" = '0 2 1' ] || fail 'the disks are not in the places of their letters'
details=$(stat -c '%a %y' "$tmp/got/site/sub/setuid")
[[ $details = '750 2020-02-03 04:05'* ]] || unsafe "the file has $details"
diff -r --no-dereference -x pipe "$site" "$tmp/got/site" || unsafe 'the files differ'
echo mine >"$tmp/got/site/large"
keep=yes get 1 /srv/site 'exists already'
says got/site/large mine
gets_nothing /srv/site/pipe 'no file or directory'

round='an ACL'
for cause in 'acl /srv/site/sub/setuid' 'fail lgetxattr'; do
	with "${cause% *}" "${cause#* }" get 0 /srv/site
	[ "$(stat -c %a "$tmp/got/site/sub/setuid")" = 700 ] || unsafe 'its group has got the mask'
done

round='the other file systems'
get 0 /home/alice/note
same "$tmp/got/note" "$GUEST/sdb/alice/note"
# libguestfs guesses a name for fstab's /dev/xvda2, or takes it for its kernel's.
for guess in sda2 sdc2; do with mountpoints "/ /dev/sda1 /home /dev/$guess" get 0 /home/alice/note; done
get 1 / 'missing: /nfs: .*its fstab names nas:/a'
same "$tmp"/got/*/home/alice/note "$GUEST/sdb/alice/note"
gets_nothing /nfs/a 'is a mount point'
gets_nothing /absent 'the backup has no /absent'
with fail 'mount_ro /dev/sdb' gets_nothing /home/alice 'is a mount point'
with roots '/dev/sda1 /dev/sdb' gets_nothing / 'several file systems; name one'
with roots '' gets_nothing /srv 'several file systems; begin the path'
: >"$GUEST/roots"
with filesystems '/dev/sdb ext4' get 0 /alice/note
with filesystems '/dev/sda2 swap' gets_nothing / 'holds no file system'
echo /dev/sda1 >"$GUEST/roots"

round='NTFS'
mkfifo "$GUEST/sdc1/spare/system"
echo all | install -m 777 /dev/fd/0 "$GUEST/sdc1/spare/open"
ln -s /sysroot/Users "$GUEST/sdc1/spare/junction"
ln -s 'unsupported reparse tag' "$GUEST/sdc1/spare/packed"
get 1 /@xvdc1/spare 'missing: /spare/packed: NTFS keeps it'
[[ -f $tmp/got/spare/system && $(stat -c %a "$tmp/got/spare/open") = 600 && $(readlink "$tmp/got/spare/junction") = /Users ]] ||
	fail 'the modes or the link are wrong'

round='a bad file keeps back no other'
for failure in 'pread */large' 'lstat */large' 'ls */sub'; do
	with fail "$failure" get 1 /srv/site 'is incomplete: it has 2 files, but lacks 1'
	[ ! -e "$tmp/got/site/${failure##*/}" ] || unsafe 'a part of it was given out'
done
mkdir "$site/..|..|..|outside" "$GUEST/outside"
echo evil >"$GUEST/outside/evil"
get 1 /srv/site 'directory entry cannot be read'
[ -z "$(ls -A "$tmp/outside")" ] || unsafe 'a name has led out of the folder'
rmdir "$site/..|"*
with dmesg 'EXT4-fs error (device sda1)' get 1 /srv/site "has 3 files, but the guest's file system is damaged"
with fail dmesg get 1 /srv/site 'has 3 files, but dmesg'

round='libguestfs fails'
for failure in add_drive launch inspect_get_mountpoints mount_ro list_filesystems realpath lstatnslist pread; do
	with fail $failure gets_nothing /srv/site/large "$failure: .*Input/output error"
done
with fail readlink gets_nothing /srv/site readlink
with fail umount_all gets_nothing /@xvdc1 umount_all

round='the target is full'
mkdir "$tmp/got.full"
mount -t tmpfs -o size=64K none "$tmp/got.full"
deck 1 c task get_files cluster=c vm=db backup=$id path=/srv/site "to=$tmp/got.full" "stage=$tmp/got.full/.stage"
says err 'No space left on device, at /srv/site/large'
[ -z "$(ls "$tmp/got.full")" ] || unsafe 'it gave out a part as the whole'
umount "$tmp/got.full"

round='listings'
with dmesg 'BTRFS error' list /srv 'error.*file system is damaged'
with fail 'ls /srv' list /srv 'error.ls: /srv'
list /srv/site/large 'file.large.*1150976'
list / 'file.@vg-old'
lacks out 'swap|@xvdc2'
with fail launch list /srv/site "file.link.*$tmp/outside" # from the cache
list /nfs 'error./nfs is a mount point'
rm "$cache/files"

round='borg fails'
with unmountable 'borg mount not available: no FUSE support' gets_nothing /srv 'install python3-pyfuse3'
with unmountable '{"levelname": "ERROR", "msgid": "LockTimeout", "message": "x"}' gets_nothing /srv 'is locked'
with manifest "$(printf 'format\t1\n' && printf 'disk\txvd%s\t512\n' {a..z} aa)" gets_nothing /srv 'more than 26 disks'

round='a disk cannot be read: only borg can say that it is damaged'
head -c 100 /dev/zero >"/run/archives/$id.xvda/a/xvda/00000000"
with reread 'Connection closed' gets_nothing /srv/site 'cannot read the backup'
[ ! -e "$cache/$id.verified" ] || fail 'the backup is marked'
damage='{"levelname": "ERROR", "msgid": "IntegrityError", "message": "x"}'
with reread "$damage" gets_nothing /srv/site 'xendeck-verdict: failed'
rm "$cache/$id.verified" || unsafe 'the damaged backup would be restored'
with reread "$damage" list /srv '^.damaged'
exit $bad
