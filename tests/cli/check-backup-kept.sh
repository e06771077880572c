#!/bin/bash
# The backups that no job may delete, whatever its plan and its retention say.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; } );'
truncate -s 1M /dev/alpha/root
deck 0 c backup create db
first=$(backup_id)

# Another VM takes the name.
owner=00000000-0000-0000-0000-000000000001
stop_all alpha
echo "uuid = \"$owner\"" >>"$tmp/alpha/etc/db.cfg"
deck 4 c backup restore db --yes
says err "Risk: backup $first is of another VM"
says err 'name that backup by its ID'
deck 4 c rewind db --to now --yes
deck 0 c backup restore db --backup "$first" --yes --dry-run
deck 0 c rewind db --to "$first" --yes --dry-run
deck 0 c backup create db
second=$(backup_id)
deck 0 c backup create db
third=$(backup_id)

step() { deck "$1" c task "${@:2}" token=1 cluster=c vm=db; } # CODE STEP ARGUMENT...
prunes_none() {                                               # KEEP-LAST ARGUMENT...
	step 0 prune "keep=--keep-last=$1 --keep-hourly=0 --keep-daily=0 --keep-weekly=0 --keep-monthly=0" "${@:2}"
	grep -q '^pruned 0 ' "$tmp/out" || unsafe 'a backup is gone'
}

round='those of another VM with that name'
prunes_none 2 owner=$owner
says out 'another VM had that name'
prunes_none 1 owner=${owner%1}2

round='a damaged one takes no place from a good one'
echo FAILED >"$XDG_STATE_HOME/xendeck/backup-cache/c/db/$third.verified"
prunes_none 2

round='those that are kept, and the last good one'
for id in "$first" "$third"; do deck 0 c backup keep db "$id"; done
prunes_none 0
step 1 forget "backup=$first"
says err 'is kept'
borg list --short "$tmp/store/c/db" >"$tmp/archives"
for id in "$first" "$second" "$third"; do says archives "^$id.manifest"; done
exit $bad
