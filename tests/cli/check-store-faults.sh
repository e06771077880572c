#!/bin/bash
# A store that is down, locked, full or read-only, and a passphrase that comes later.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

rule='match = "db"; exclude = [ "xvdb" ]; keep_last = 1; keep_daily = 0; keep_weekly = 0; keep_monthly = 0;'
repository=$tmp/store/c/db
mkdir /run/store
ln -s /run/store "$tmp/store"
mount -t tmpfs -o size=2G,ro none /run/store

round='a VM stops only for a store that works'
configure "backups = ( { $rule stop = true; every = \"daily\"; } );"
deck 1 c backup run
[ "$(count alpha 'begin shutdown')" = 0 ] || fail 'db was shut down for nothing'
deck 6 c alarms
says out 'could not back up db'
mount -o remount,rw /run/store
deck 0 c backup create db --yes
in_order 'check the backup store' 'consistency: stopped' 'db runs on alpha'

round='status knows what doctor has found'
examine() { "$build/xendeck" -c "$tmp/c.conf" doctor >"$tmp/out" || :; }
deck 0 c status
mv /run/store/c /run/store/away
examine
says out 'A backup store fails'
deck 6 c status
says out 'cannot find any backup'
mv /run/store/away /run/store/c
examine
lacks out 'cannot find any backup'
deck 0 c status

exhaustive || exit 0

round='read-only'
mount -o remount,ro /run/store
deck 1 c backup create db --yes
says err 'is read-only'
[ "$(count alpha 'begin shutdown')" = 1 ] || fail 'db was shut down for nothing'
deck 0 c backup extract db --to "$tmp/image"
same "$tmp/image" /dev/alpha/root
mount -o remount,rw /run/store
without beta
configure "backups = ( { $rule } );"

# shellcheck disable=SC2016 # for that shell
leave_lock() { { BORG_HOST_ID=$1 borg with-lock "$repository" sh -c 'kill -9 $PPID'; } 2>/dev/null || :; }
is_refused() { # CONF
	deck 1 "$1" backup create db
	says err 'borg break-lock'
}

round="an unknown machine's lock"
leave_lock other@1
is_refused c
deck 6 c alarms
says out 'its backup waits for a lock: .*borg break-lock'
borg break-lock "$repository"

round="a host's lock while its borg runs"
mkfifo "$tmp/hold"
BORG_HOST_ID=beta@xendeck borg with-lock "$repository" cat "$tmp/hold" &
until_true 60 test -s "$repository/lock.roster" || fail 'no lock'
is_refused c
: >"$tmp/hold"
wait $!

round="a host's lock after its reboot"
leave_lock beta@xendeck
is_refused no-beta
deck 0 c backup create db

round='the lock of a host that is off'
store_reports
leave_lock beta@xendeck
deck 0 no-beta failover beta --confirm-down beta --yes
deck 0 no-beta backup create db

round='full'
mount -o remount,size=560M /run/store
deck 1 c backup create db
says err 'store is full'
deck 0 c backup prune --yes
says out 'pruned 2 '
says store/c/db/config '^additional_free_space = 64M$'
mount -o remount,size=2G /run/store

round='a late passphrase'
install -m 600 /dev/fd/0 "$tmp/pw" <<<example
deck 0 c config set storage.backup_passphrase_file "$tmp/pw" --yes
says err 'Encrypt each new backup in the store main'
deck 0 c backup create db
grep -q '^key = ' "$repository+encrypted/config" || fail 'the new backup is not encrypted'
rm -r "$repository+encrypted"

round='a plain repository in place of an encrypted one'
mv "$repository" /run/plain
rm -r "$XDG_STATE_HOME/xendeck/backup-cache/c/db"
deck 0 c backup create db
rm -r "$repository"
mv /run/plain "$repository"
deck 1 c backup create db
says err 'no longer encrypted'
exit $bad
