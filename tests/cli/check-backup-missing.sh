#!/bin/bash
# Backups that vanish raise an alarm, unless xendeck has deleted them.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh

configure 'backups = ( { match = "db"; every = "daily"; exclude = [ "xvdb" ];
    keep_last = 1; keep_daily = 0; keep_weekly = 0; keep_monthly = 0; } );'
back_up() {
	deck 0 c backup create db
	lacks out vanished
	id=$(backup_id)
}
intrude() { BORG_BASE_DIR=$tmp/intruder borg delete --glob-archives "$1" "${2:-$repository}"; }

round='the next backup notices'
back_up
intrude '*'
deck 0 c backup create db
says out "vanished from the store: $id"
deck 6 c alarms
deck 0 c protection
says out 'xendeck backup missing db'
deck 0 c backup create db
deck 1 c backup prune --yes
says err "nothing is deleted.*: $id;"
deck 0 c backup missing db --accept --yes
deck 0 c acknowledge backup-deleted
deck 0 c alarms

exhaustive || exit 0

round='each machine prunes what the other has seen'
elsewhere back_up
elsewhere deck 0 c backup prune --yes
says out 'pruned 2 '
back_up
deck 0 c backup prune --yes
elsewhere deck 0 c backup missing db
[ "$(borg list --short -a 'expected.*' "$repository" | wc -l)" = 1 ] || fail 'old records stay'

round="another machine's pruning hides no deletion"
back_up
intrude "$id.*"
victim=$id
elsewhere back_up
elsewhere deck 0 c backup prune --yes
deck 1 c backup prune --yes
says err "nothing is deleted.*: $victim;"
elsewhere deck 0 c backup missing db --accept --yes
says out "gave up.*$victim"
deck 0 c backup missing db
deck 0 c alarms

round='disks take turns'
swap() { mv "$tmp/store" "$tmp/$1" && mv "$tmp/$2" "$tmp/store"; }
mkdir "$tmp/b"
swap a b
rm -r "$XDG_STATE_HOME/xendeck/backup-cache" # as the error advises for a new store
back_up
victim=$id
swap b a
back_up
intrude '*.xvda' "$tmp/b/c/db"
swap a b
deck 1 c backup verify db
says err "vanished from the store: $victim;"
swap b a
back_up
deck 0 c backup verify db
deck 6 c alarms
says out "on another disk, .*$victim"

round='the rollback of an append-only store'
use_vault --append-only
deck 0 c backup keep db
good=$(awk 'END { print $2 + 0 }' "$repository/transactions")
intrude '*' "ssh://vault$repository"
deck 1 c backup verify
deck 6 c alarms
says out "vanished from the store: $id \(kept\), "
deck 1 c backup missing db
says err "xendeck-store back $tmp/store DATE c/db\$"
rm "$repository"/{hints,index,integrity}.*
for segment in "$repository"/data/*/*; do
	[ "${segment##*/}" -le "$good" ] || rm "$segment"
done
deck 0 c backup missing db
back_up
deck 0 c acknowledge backup-deleted # what the other machine gave up
deck 0 c alarms

round='guard has moved to a host that has only the journal'
intrude '*'
rm -r "$XDG_STATE_HOME/xendeck/backup-cache"
deck 0 c backup create db
says out 'vanished from the store: all before 2'

round='another machine has begun a new repository'
configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; } );'
deck 0 c backup missing db --accept --yes
rm -r "$repository" "$tmp/other"
elsewhere back_up
deck 1 c backup verify db
says err "vanished from the store: all before $id"
exit $bad
