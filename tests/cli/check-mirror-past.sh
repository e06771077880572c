#!/bin/bash
# A VM's backups, snapshots and kernel outlast its conversion, a rename and the undo.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

remember() { # LABEL
	mkdir -p "$tmp/was/$1"
	for disk in root data; do cp "$(side_of alpha $disk)" "$tmp/was/$1/$disk"; done
}

echo "storage = { backup_store = \"$tmp/store\"; isos = \"/run/isos\"; };" >>"$tmp/c.conf"
echo kernel >"$tmp/alpha/root/run/vmlinuz"
echo 'kernel = "/run/vmlinuz"' >>"$tmp/alpha/etc/db.cfg"
scribble /dev/alpha/root 0 20
keep_state alpha plain
deck 0 c snapshot db plain --yes
deck 0 c backup create db --yes
plain=$(backup_id)
trust_devices
enable_ha 0

round='the conversion'
deck 0 c protect db --mirror --yes
same "$tmp/alpha/root/run/vmlinuz" "$tmp/beta/root$(sed -n 's|^kernel *= *.\(.*\).$|\1|p' "$tmp/beta/etc/db.cfg")"
guest_writes alpha root 40
deck 0 c backup create db --yes
mirrored=$(backup_id)
remember "$mirrored"
backup_is_whole "$mirrored"
exhaustive || exit 0

round='a rename'
deck 0 c rename db www --yes
for h in alpha beta; do grep -q '^name.*www' "$tmp/$h"/etc/*.cfg || fail "$h does not define www"; done
deck 0 c kill www --yes

round='a snapshot from before the mirror'
deck 0 c snapshot rollback www plain --yes
same "$(side_of beta root)" "$tmp/was/plain/root"

round='a backup from before the mirror'
deck 0 c backup restore www --backup "$plain" --yes
same "$(side_of beta root)" "$tmp/was/plain/root"
deck 0 c start www --on beta --yes
drbd_is beta root 'Primary/Secondary UpToDate/UpToDate Connected'

round="the mirror's backup after the undo"
deck 0 c unprotect www --mirror --yes
deck 0 c backup restore www --backup "$mirrored" --stop --yes
same /dev/beta/root "$tmp/was/$mirrored/root"
lacks beta/etc/www.cfg drbd
exit "$bad"
