#!/bin/bash
# Backups after the clock was set back: the one made last is the newest.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

back_up() { # REGEX
	scribble /dev/alpha/root 5 1
	deck 0 c backup create db
	says out "$1"
	id=$(backup_id)
	keep_state alpha "$id"
	backup_is_whole "$id"
}
backups_are() { # ID...: the oldest first
	deck 0 c backup list db --json
	[ "$(grep -oE '[0-9]{8}T[0-9]{6}Z' "$tmp/out" | xargs)" = "$*" ] || fail "the backups are not $*"
}

configure 'backups = ( { match = "db"; keep_last = 2; keep_daily = 0; keep_weekly = 0; keep_monthly = 0; } );'
back_up 'read all of xvda'

# As if that one had been made in 2099.
repository=$tmp/store/c/db
future=20990101T000000Z
for part in xvda xvdb; do borg rename "$repository::$id.$part" "$future.$part"; done
borg create --timestamp 2099-01-01T00:00:00 --comment '309760 crash' "$repository::$future.manifest" - <"$tmp/manifest"
borg delete "$repository::$id.manifest"
rm "$tmp/state/xendeck/backup-cache/c/db/index"
deck 0 c backup missing db --accept --yes # its old name

back_up 'read the changed 1M of xvda'
second=$id
deck 0 c backup extract db --to "$tmp/image"
same "$tmp/image" /dev/alpha/root
back_up 'read the changed 1M of xvda'

# The order is in the store.
rm -r "$tmp/state"
backups_are $future "$second" "$id"
deck 0 c backup keep db now --dry-run
says out "$id"
deck 0 c backup prune db --yes
backups_are "$second" "$id"
exit $bad
