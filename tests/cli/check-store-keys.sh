#!/bin/bash
# The copies of a repository's key, the probe of the login, and a store that has gone back.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/recipe.sh
. tests/lib/recipe.sh

# shellcheck disable=SC2016 # for the login's shell
shell='exec sh -c "$*"'
look() { "$build/xendeck" -c "$tmp/c.conf" "${1:-status}" >"$tmp/out" || [ $? = 6 ]; }
age() { find "$XDG_STATE_HOME" -name "$1" -exec touch -d "$2 ago" {} +; }
key_now() { sed -n '/^key/,$p' "$vault/c/db/config" | tr -d '[:space:]'; }
copies() { as_intruder list --short "$url/c/.xendeck-keys" | sed 's/\.[0-9a-f]*$//' | sort | xargs; }
extracts() {
	rm -rf "$tmp/disk" "$tmp/new"
	deck 0 c backup extract db --disk xvda --to "$tmp/disk" --yes
	same "$tmp/disk" /dev/alpha/root
}

install -D /dev/fd/0 "$tmp/admin/borg" <<END
#!/bin/sh
case \$* in *--bypass-lock*) echo "\$*" >>$tmp/unlocked ;; esac
exec $(command -v borg) "\$@"
END
PATH=$tmp/admin:$PATH
# Without a lock, even a reader may rewrite the index beneath another borg.
took_locks() { [ ! -e "$tmp/unlocked" ] || unsafe "without a lock: $(<"$tmp/unlocked")"; }

round='the old machine goes on after the store has gone back'
follow_recipe ''
scribble /dev/alpha/root 0 64
deck 0 c backup create db
look
lacks out intruder
run_cron 1
scribble /dev/alpha/root 100 64
force "$shell"
deck 0 c backup create db
lost=$(backup_id)
look
says out 'an intruder could erase the backups of db'
force "exec $forced"
nonce=$(<"$vault/c/db/nonce")
on_day 2 "xendeck-store back $vault 2030-01-01 c/db" || fail 'cannot go back'
[[ $(<"$vault/c/db/nonce") > $nonce ]] || unsafe 'nonces are used twice'
deck 0 c backup create db
says out "vanished from the store: $lost"
extracts

round='a wrong passphrase changes no key'
key=$(key_now)
file=$(echo "$tmp"/backup-*.password)
echo wrong >"$file"
deck 1 c backup extract db --disk xvda --to "$tmp/no" --yes
says err 'does not open'
[ "$(key_now)" = "$key" ] || unsafe 'the key has changed'
BORG_NEW_PASSPHRASE=another as_intruder key change-passphrase "$url/c/db"
key=$(key_now)
deck 1 c backup extract db --disk xvda --to "$tmp/no" --yes
[ "$(key_now)" = "$key" ] || unsafe 'a key that does not open has replaced it'
echo "$passphrase" >"$file"
took_locks

exhaustive || exit 0

round='--read-only changes no key'
deck 1 c --read-only backup list db
sed 's/name = "c";/& read_only = true;/' "$tmp/c.conf" >"$tmp/ro.conf"
deck 1 ro backup list db
[ "$(key_now)" = "$key" ] || fail 'the key has changed'

round='a backup puts the key back, and raises an alarm'
deck 0 c backup missing db --accept --yes
deck 0 c acknowledge backup-deleted
deck 0 c backup create db
deck 6 c alarms
says out 'key.*replaced'
deck 0 c backup create db
deck 0 c alarms

round='an ordinary backup exports and probes nothing'
before=$(find "$vault"/c/.xendeck-* -printf '%p %T@\n')
deck 0 c backup create db
[ "$(find "$vault"/c/.xendeck-* -printf '%p %T@\n')" = "$before" ] || fail 'it does'
[ "$(copies)" = '.xendeck db db' ] || fail "the keys are $(copies)"

round='the key is gone'
sed -i '/^key/,$d' "$vault/c/db/config"
new_machine extracts

round='the key is broken'
sed -i 's/^key = ..../key = AAAA/' "$vault/c/db/config"
new_machine extracts

round='a dead machine has left its lock on the copies'
took_locks
sed -i '/^key/,$d' "$vault/c/db/config"
install -D /dev/null "$vault/c/.xendeck-keys/lock.exclusive/gone@1.1-0"
new_machine extracts
rm -r "$vault/c/.xendeck-keys/lock.exclusive"

round='the key is gone, and so are its copies in the store'
rm -r "$vault/c/.xendeck-keys"
sed -i '/^key/,$d' "$vault/c/db/config"
extracts
deck 0 c backup create db
[ "$(copies)" = db ] || fail "the keys are $(copies)"

round='a deleted or forged copy is renewed within a month'
archive=$url/c/.xendeck-keys::$(as_intruder list --short "$url/c/.xendeck-keys")
as_intruder delete "$archive"
echo forged | as_intruder create "$archive" -
age 'key.db' '30 days'
deck 0 c backup create db
as_intruder extract --stdout "$archive" >"$tmp/out"
says out '^BORG_KEY'

round='a store of an earlier release'
age settings '1 day'
rm -r "$vault"/c/.xendeck-* "$XDG_STATE_HOME"/xendeck/backup-cache/c/.xendeck-*
deck 0 c backup create db
says out 'changed 0'
[ "$(copies)" = '.xendeck db' ] || fail "the keys are $(copies)"

round='no place for the copy'
sed -i 's/^version = 1/version = 9/' "$vault/c/.xendeck-keys/config"
age 'key.db' '30 days'
deck 0 c backup create db
deck 6 c alarms
says out 'its key has no copy in the store'
sed -i 's/^version = 9/version = 1/' "$vault/c/.xendeck-keys/config"

login_is() { # erasable|safe COMMAND
	round="a login with $2"
	force "$2"
	age login '7 days'
	deck 0 c backup create db
	deck 0 c protection
	says out '^db +yes'
	for command in status report; do
		look "$command"
		if [ "$1" = safe ]; then lacks out intruder; else says out 'an intruder could erase the backups of db'; fi
	done
}
login_is erasable "$shell"
login_is safe "exec $forced"
login_is erasable "exec ${forced/--append-only/}"
[ ! -e "$vault/c/.xendeck-probe" ] || fail 'the probe stays'
login_is erasable "exec borg serve --append-only --restrict-to-path $vault"
login_is erasable "exec borg serve --append-only --restrict-to-repository $vault/c/db --restrict-to-repository $vault/c/.xendeck"
deck 0 c alarms
login_is safe "exec $forced"
exit $bad
