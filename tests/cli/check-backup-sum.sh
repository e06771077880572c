#!/bin/bash
# An archive that borg finds sound is no intact backup unless it has the disk's data.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; } );'
truncate -s 1M /dev/alpha/root
scribble /dev/alpha/root 0 16
deck 0 c backup create db
id=$(backup_id)

borg delete "$tmp/store/c/db::$id.xvda"
scribble /dev/alpha/root 5 1
borg create "$tmp/store/c/db::$id.xvda" - </dev/alpha/root

round='a verification'
deck 1 c backup verify db
says err "damaged backups of db: $id$"

round='an extraction'
deck 1 c backup extract db --backup "$id" --to "$tmp/image"
[ ! -e "$tmp/image" ] || unsafe 'wrong data was given out'
exit $bad
