#!/bin/bash
# The backups that no job may delete, whatever its plan and its retention say.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; } );'
truncate -s 1M /dev/alpha/root
deck 0 c backup create db
first=$(backup_id)
deck 0 c backup create db
second=$(backup_id)

step() { deck "$1" c task "${@:2}" token=1 cluster=c vm=db; } # CODE STEP ARGUMENT...
prunes_none() {                                               # KEEP-LAST ARGUMENT...
	step 0 prune "keep=--keep-last=$1 --keep-daily=0 --keep-weekly=0 --keep-monthly=0" "${@:2}"
	grep -q '^pruned 0 ' "$tmp/out" || unsafe 'a backup is gone'
}

round='those of another VM with that name'
prunes_none 1 owner=00000000-0000-0000-0000-000000000001
says out 'another VM had that name'

round='a good one, beside a damaged one'
echo FAILED >"$XDG_STATE_HOME/xendeck/backup-cache/c/db/$second.verified"
prunes_none 1

round='one that is kept, and the last good one'
deck 0 c backup keep db "$second"
prunes_none 0
step 1 forget "backup=$second"
says err 'is kept'
borg list --short "$tmp/store/c/db" >"$tmp/archives"
for id in "$first" "$second"; do says archives "^$id.manifest"; done
exit $bad
