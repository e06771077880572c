#!/bin/bash
# tier: all
# Damage, a missing backup and a failed test count wherever they were found, and
# the advised command clears them.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

repository=$tmp/store/c/db
cache=$XDG_STATE_HOME/xendeck/backup-cache/c/db
protection() { deck 0 c protection && says out "$1"; }

stop_all alpha # a stopped VM needs only its backup
scribble /dev/alpha/root 0 512
deck 0 c protect db --backup daily --exclude xvdb --yes

round='another job has the repository'
exec {lock}<"$cache"
flock "$lock"
deck 1 c backup create db
exec {lock}<&-
deck 0 c backup list
protection '^db +yes'

round='a restore finds damage'
scribble "$(find "$repository/data" -type f -size +1M)" 100 1
deck 1 c backup restore db --as copy --full --yes
protection 'found its backup damaged'
rm "$cache/damaged" # as on the host that guard moves to
deck 1 c backup create db
says err 'xendeck backup repair db'
BORG_CHECK_I_KNOW_WHAT_I_AM_DOING=YES borg check --repair "$repository" 2>/dev/null
deck 0 c backup create db
borg extract --stdout "$repository::$(backup_id).xvda" >"$tmp/image"
same "$tmp/image" /dev/alpha/root
protection '^db +yes'

round='a failed test'
echo 'bootloader failed' | tee "$tmp"/{alpha,beta}/fail.create >/dev/null
deck 0 c protect db --test daily --yes
deck 1 c backup test db
deck 0 c unprotect db --yes
deck 0 c alarms
deck 0 c protect db --backup daily --test daily --yes
protection 'restore test failed'
deck 1 c backup test db
deck 0 c backup create db
id=$(backup_id)
protection 'backup test db'
deck 0 c protect db --test never --yes
protection '^db +yes'
deck 0 c alarms

round='another machine deletes the backups'
deck 0 c backup list
says out "$id"
BORG_BASE_DIR=$tmp/other borg delete --glob-archives '*' "$repository"
deck 0 c backup list
lacks out "$id"
protection '^db +no +never'

round='the store is replaced'
rm -r "$tmp/store/c" "$cache"
deck 0 c backup create db
protection '^db +yes'
borg extract --stdout "$tmp/store/c/.xendeck::00000001.settings" >"$tmp/catalog"
says catalog '^# repository db$'

round='a scheduled prune fails'
mkdir "$tmp/bin"
install /dev/fd/0 "$tmp/bin/borg" <<END
#!/bin/sh
case " \$* " in *' delete '*) exit 2 ;; esac
exec $(command -v borg) "\$@"
END
configure 'backups = ( { match = "db"; every = "daily"; exclude = [ "xvdb" ];
    keep_last = 1; keep_daily = 0; keep_weekly = 0; keep_monthly = 0; } );'
lose_journal # so a backup is due
PATH=$tmp/bin:$PATH deck 1 c backup run
says out 'of db is stored'
deck 6 c alarms
says out 'could not prune'
deck 0 c unprotect db --yes
deck 0 c acknowledge backup-deleted # the retention is shorter
deck 0 c alarms
exit $bad
