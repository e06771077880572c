#!/bin/bash
# backup get when it is cancelled or killed, and when it meets a damaged store, a damaged
# directory or two systems.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh
export LIBGUESTFS_BACKEND_SETTINGS=force_tcg TMPDIR=$tmp

unlocked() { ! mounted && [ ! -e "$tmp/store/c/db/lock.roster" ]; }
no_leftovers() {
	until_true 30 unlocked || fail 'the repository is still mounted or locked'
	[ -z "$(ls -A "$tmp/got")" ] || fail "it left $(ls -A "$tmp/got")"
}
copying() { compgen -G "$tmp/got/.xendeck-*/random" >/dev/null; }
mounted() { grep -q "^borgfs $tmp/" /proc/mounts; }
interrupt() { # SIGNAL WHEN CODE
	round="$1 while $2"
	begin -c "$tmp/c.conf" backup get db /random --to "$tmp/got"
	until_true 200 "$2" || fail 'it does not get there'
	kill "-$1" -- "-$(cat "$tmp"/state/xendeck/journal.db-run-*.pid)"
	ends "$3"
	no_leftovers
}

mkdir "$tmp/tree" "$tmp/got"
head -c 60M /dev/urandom >"$tmp/tree/random"
mke2fs -qF -t ext4 -d "$tmp/tree" "$tmp/raw/root.img" 80M >/dev/null
guest alpha db
echo "disk = [ '$tmp/raw/root.img,raw,xvda,rw' ]" >>"$tmp/alpha/etc/db.cfg"
configure "storage = { backup_store = \"$tmp/store\"; };"
deck 0 c backup create db

interrupt TERM mounted 1
interrupt TERM copying 1
interrupt KILL copying 7

round=damage
segment=$(find "$tmp/store/c/db/data" -type f -printf '%s %p\n' | sort -n | tail -n 1 | cut -d ' ' -f 2)
printf damage | dd of="$segment" bs=1M seek=30 conv=notrunc status=none
deck 1 c backup get db /random --to "$tmp/got"
says err 'cannot read the backup'
no_leftovers

round='two systems'
mkdir -p "$tmp"/system/{bin,etc,many}
touch "$tmp"/system/{etc/{fstab,debian_version},many/file-{100..400}}
guest alpha two
echo "disk = [ '$tmp/raw/one.img,raw,xvda,rw', '$tmp/raw/two.img,raw,xvdb,rw' ]" >>"$tmp/alpha/etc/two.cfg"
for disk in one two; do mke2fs -qF -t ext4 -b 1024 -d "$tmp/system" "$tmp/raw/$disk.img" 8M >/dev/null; done
last=$(debugfs -R 'blocks /many' "$tmp/raw/two.img" 2>/dev/null | awk '{ print $NF }')
printf X | dd of="$tmp/raw/two.img" bs=1 seek=$((last * 1024 + 9)) conv=notrunc status=none
deck 0 c backup create two
deck 1 c backup get two /etc/fstab --to "$tmp/got"
says err 'several file systems'
deck 1 c backup get two /@xvdb/many --to "$tmp/got"
says err 'file system is damaged'
exit $bad
