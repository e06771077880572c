#!/bin/bash
# A host's borg gets the passphrase only if the settings ask for that.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/storage.sh

(umask 077 && echo secret >"$tmp/passphrase")
# shellcheck disable=SC2016
sed -i '1a [ "$1" != create ] || echo "passphrase=$BORG_PASSPHRASE." >>'"$tmp/seen" "$tmp/alpha/bin/borg"
truncate -s 1M "$tmp/raw/db.img"
guest alpha db
echo "disk = [ '$tmp/raw/db.img,raw,xvda,rw' ]" >>"$tmp/alpha/etc/db.cfg"

back_up() { # STORE SETTINGS
	configure "storage = { backup_store = \"$tmp/$1\"; backup_passphrase_file = \"$tmp/passphrase\"; $2 };"
	: >"$tmp/seen"
	deck 0 c backup create db
}

round='an encrypted store'
back_up closed ''
lacks seen passphrase=

round='an unencrypted store'
back_up open 'backup_encrypt = false;'
says seen 'passphrase=\.'

exhaustive || exit 0

round='the setting'
back_up asked 'backup_on_host = true;'
says seen passphrase=secret
deck 0 c config set storage.backup_on_host false --yes
: >"$tmp/seen"
deck 0 c backup create db
lacks seen passphrase=
exit $bad
