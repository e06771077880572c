#!/bin/bash
# Whoever removes backups with xendeck, outside its routine pruning, raises an alarm.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh

keep_last() {
	configure "backups = ( { match = \"db\"; exclude = [ \"xvdb\" ];
	    keep_last = $1; keep_daily = 0; keep_weekly = 0; keep_monthly = 0; } );"
}
back_up() {
	deck 0 c backup create db
	id=$(backup_id)
}
is_told() {
	deck 6 c alarms
	says out 'backup-deleted .*backups of db'
	deck 6 c status
	says out 'deleted or released'
	deck 0 c acknowledge backup-deleted
	deck 0 c alarms
}

round='routine pruning'
keep_last 2
for _ in 1 2 3; do back_up; done
deck 0 c backup prune --yes
says out 'pruned 1 '
deck 0 c alarms

round='a shorter retention is told once'
keep_last 1
deck 0 c backup prune --yes
says out 'pruned 1 '
is_told
back_up
deck 0 c backup prune --yes
says out 'pruned 1 '
deck 0 c alarms

round='another machine deletes a backup'
back_up
elsewhere deck 0 c backup delete db --backup "$id" --yes
back_up
is_told

exhaustive || exit 0

round='this machine deletes one'
deck 0 c backup delete db --backup "$id" --yes
is_told

round='a pruning that fails once it has recorded the removal'
keep_last 3
for _ in 1 2; do back_up; done
keep_last 1
mkdir "$tmp/failing"
printf '#!/bin/sh\ncase " $* " in *" delete "*) exit 2 ;; esac\nexec %s "$@"\n' "$(command -v borg)" |
    install /dev/fd/0 "$tmp/failing/borg"
PATH=$tmp/failing:$PATH deck 1 c backup prune --yes
deck 6 c alarms
lacks out 'were deleted'
is_told
deck 0 c backup prune --yes
lacks out 'pruned 0 '
deck 0 c alarms

round='a kept backup is released'
back_up
deck 0 c backup keep db --yes
deck 0 c alarms
deck 0 c backup keep db --release --yes
is_told

round='borg deletes one, and xendeck gives it up'
borg delete --glob-archives "$id.*" "$repository"
deck 0 c backup missing db --accept --yes
is_told
exit $bad
