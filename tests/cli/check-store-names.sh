#!/bin/bash
# A store learns of renames and deletions at once, and may be down meanwhile.
uuids=yes
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

new_vm() { # NAME
	deck 0 c create "$1" --image "$tmp/empty.img" --setup none --type hvm \
	    --memory 128M --disk 4M --on alpha --no-start --yes
}
away() { mv "$tmp/alpha/etc" "$tmp/etc" && mkdir "$tmp/alpha/etc"; }
back() { rm -r "$tmp/alpha/etc" && mv "$tmp/etc" "$tmp/alpha/etc"; }
# ARGS: previews a restore on a new machine, for hosts without VMs.
restore_elsewhere() {
	away
	XDG_STATE_HOME=$(mktemp -d -p "$tmp") deck 0 c backup restore "$@" --on beta --dry-run
	cat "$tmp/err" >>"$tmp/out"
	back
}
truncate -s 1M "$tmp/empty.img"
stop_all alpha

round='a VM without backups needs no store'
deck 0 c rename db mail --dry-run
lacks out 'backup store'

round='a rename'
deck 0 c backup create db
deck 0 c rename db mail
says out '^Renamed db to mail'
restore_elsewhere mail
says out 'write .*/mail.cfg'

round='an undelete brings back what is known of the backups'
deck 0 c delete mail --yes
deck 0 c undelete mail --yes
deck 0 c backup sheet
says out '\bmail\b'
lacks out 'NO BACKUP KNOWN'

exhaustive || exit 0

round='but a new VM of that name gets none of it'
deck 0 c delete mail --yes
new_vm mail
deck 0 c backup sheet
says out 'NO BACKUP KNOWN'
deck 0 c rename mail other --yes
deck 0 c delete other --yes
deck 0 c purge other --yes
deck 0 c undelete mail --yes
deck 0 c backup sheet
lacks out 'NO BACKUP KNOWN'

round='delete and undelete, twice without a backup'
new_vm web
deck 0 c backup create web
for _ in 1 2; do
	deck 0 c delete mail --yes
	restore_elsewhere --all
	says out 'Skip mail: it was deleted'
	deck 0 c undelete mail --yes
done
restore_elsewhere --all
says out 'Restore mail'

round='a deleted VM that was restored'
deck 0 c delete web --yes
deck 0 c purge web --yes
deck 0 c backup restore web --on alpha --yes
restore_elsewhere --all
says out 'Restore web'

round='a namesake does not revive a deleted VM'
deck 0 c delete web --yes
deck 0 c purge web --yes
new_vm web
deck 0 c backup create mail
restore_elsewhere --all
says out 'Skip web: it was deleted'

round='a namesake that is lost does not count as deleted'
deck 0 c backup create web
mv "$tmp/alpha/etc/web.cfg" "$tmp"
deck 0 c backup create mail
mv "$tmp/web.cfg" "$tmp/alpha/etc"
restore_elsewhere --all
says out 'Restore web'

round='a namesake keeps its repository when the renamed VM goes'
new_vm db
deck 0 c backup create db
deck 0 c delete mail --yes
deck 0 c backup restore db --dry-run
lacks err UUID
lacks out xvdb

round='a VM takes the name of a deleted one with a newer backup'
deck 0 c rename web mail
restore_elsewhere --all
says out 'Skip db..1: it was deleted'
says out 'Restore mail'

round='a store that is down'
mv "$tmp/store" "$tmp/unmounted"
deck 0 c rename mail shop
says err 'xendeck backup create shop --store main$'
deck 6 c alarms
says out 'could not record the new name of shop'
deck 0 c delete db --yes
says out '^Deleted db'
says err 'xendeck backup create shop --store main$'
[ ! -e "$tmp/store" ] || fail 'a new store was begun'
mv "$tmp/unmounted" "$tmp/store"
away
deck 0 c backup restore shop --on beta --dry-run
back
deck 0 c backup create shop --store main
restore_elsewhere --all
says out 'Skip db.*: it was deleted'
lacks out 'Restore db'
says out 'Restore shop'

round='a backup that was planned before an undelete does not take it back'
mkdir "$tmp/slow"
cat >"$tmp/slow/borg" <<END
#!/bin/sh
touch "$tmp/began"
until [ -e "$tmp/go" ]; do sleep 0.1; done
exec $(command -v borg) "\$@"
END
chmod +x "$tmp/slow/borg"
PATH=$tmp/slow:$PATH begin -c "$tmp/c.conf" backup create shop
until_true 60 test -e "$tmp/began" || fail 'the backup does not begin'
deck 0 c undelete db --yes
touch "$tmp/go"
ends 0
restore_elsewhere --all
says out 'Restore db'

round='a store that hangs'
rm "$tmp/go"
XENDECK_CLOCK+=' stretch=1' PATH=$tmp/slow:$PATH deck 0 c rename shop web
says err 'no progress for 20 s.*xendeck backup create web'

round='a store missed the deletion, and a namesake has run'
deck 0 c backup create db
mv "$tmp/store" "$tmp/unmounted"
deck 0 c delete db --yes
mv "$tmp/unmounted" "$tmp/store"
deck 0 c purge db --yes
new_vm db
deck 0 c start db --keep-identity --yes
stop_all alpha
rm "$tmp/alpha/etc/db.cfg"
deck 0 c backup restore --all --on beta --dry-run
cat "$tmp/err" >>"$tmp/out"
says out 'Skip db.*: it was deleted'
lacks out 'Restore db'
