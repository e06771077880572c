#!/bin/bash
# The passphrase of a new server, the emergency sheet, its place in status, and a restore by its commands.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

printf '#!/bin/sh\nshift\nexec sh -c "$*"\n' | install /dev/fd/0 "$tmp/ssh-to-vault"
export BORG_RSH=$tmp/ssh-to-vault
url="ssh://borg@vault.invalid$tmp/the \$vault"
look() { "$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" || [ $? = 6 ]; }
# The mock hosts are set up already, and the vault needs no key.
follow() { # SHEET
	{
		echo "xendeck() { \"$build/xendeck\" -c \"$tmp/c.conf\" \"\$@\"; }"
		sed -n 's/^ *\$ //p' "$tmp/$1" | sed -E '/^(ssh|xendeck host add)/d; /config|restore|protect/s/$/ --yes/'
	} >"$tmp/steps"
	sh -e "$tmp/steps" >"$tmp/out" 2>"$tmp/err" || fail "a command of $1 fails"
}

round='a remote store'
look
lacks out sheet
deck 0 c config set storage.backup_store "$url" --yes
says err 'main will be encrypted'
says err 'nobody can restore.*backup sheet'
look
says out '^problem +protection +no emergency sheet has the passphrase'
deck 4 c config set storage.backup_passphrase_file nowhere --yes
says err 'cannot read the passphrase'
deck 0 c store add attic --location ssh://attic.invalid/xen --dry-run
says err 'attic will be encrypted'
lacks err passphrase_file
file=$(echo "$tmp"/backup-*.password)
passphrase=$(<"$file")

round='the sheet'
deck 0 c config set backup.db.every daily
look
says out '^problem +protection +no emergency sheet'
deck 1 c backup sheet --to "$tmp/c.conf"
deck 2 c backup sheet --passphrase-at ''
look
says out 'no emergency sheet'
deck 0 c backup sheet --to "$tmp/sheet"
says sheet "^Passphrase: +$passphrase\$"
says sheet 'db: .*NO BACKUP KNOWN'
[ "$(stat -c %a "$tmp/sheet" "$file" | xargs)" = '600 600' ] || fail 'others can read the passphrase'
! grep -r "$passphrase" "$tmp/state" || fail 'the journal has the passphrase'
look
lacks out sheet
deck 0 c backup sheet --passphrase-at 'the safe'
says out 'kept at: the safe'
lacks out "$passphrase"

exhaustive || exit 0

round='a change outdates it'
printf ' it'\''s 100%%s \\n \303\2441\r\n' >"$file"
look
says out 'passphrase has changed'
deck 0 c backup sheet
deck 0 c store add usb --location "$tmp/usb"
look
says out 'passphrase has changed'

round='a total loss'
scribble /dev/alpha/root 0 64
keep_state alpha last
deck 0 c backup create db
deck 0 c backup sheet --to "$tmp/last"
says last 'db: .*backed up in main$'
echo wrong >"$file"
deck 1 c backup sheet
says out 'KEEP ANY EARLIER SHEET'
says err 'passphrase.* does not open'
look
says out 'passphrase has changed'
rm -r /dev/alpha/* "$tmp"/alpha/{etc,doms}/* "$tmp"/{state,.cache,none} "$file"
configure ''
follow last
same /dev/alpha/db-xvda "$tmp/was/last/root"
says out '^db .*running'
