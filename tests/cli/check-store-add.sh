#!/bin/bash
# store add encrypts a store on another machine, and offers the emergency sheet.
# shellcheck source=tests/lib/thin.sh
thin_hosts=alpha
. "$(dirname "$0")/../lib/thin.sh"

export BORG_RSH=false
look() { "$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" || [ $? = 6 ]; }
adds_at_terminal() { # STORE ANSWER
	script -qec "$build/xendeck -c $tmp/c.conf store add $1 --location ssh://vault.invalid/$1" /dev/null <<<"$2" >"$tmp/out" ||
	    fail 'store add fails'
	says out 'Show the emergency sheet now'
}

round='no passphrase is needed'
deck 0 c store add usb --location "$tmp/usb"
deck 0 c store add open --location ssh://vault.invalid/open --no-encrypt
says err 'server of the store open can read'
sed -i '0,/On each machine of step 2/d' "$tmp/err"
says err 'protect --all .*--store main,open$'
! grep -q 'passphrase\|"yes"' "$tmp/c.conf" || fail 'it has a passphrase'

round='main has no entry, and a store in use stays'
deck 2 c store set main --location "$tmp/other"
says err "config set storage.backup_store $tmp/other"
deck 2 c store set main --keep-daily 3
says err 'keep-daily: the store main follows'
deck 0 c config set backup.db.stores main,usb --yes
deck 4 c store remove usb --yes
says err 'the rule backup.db sends backups to usb.*config set backup.db.stores main$'
deck 0 c config set backup.db.stores usb --yes
deck 4 c config unset store.usb --yes
says err 'config set backup.db.stores STORE$'
deck 0 c config unset backup.db --yes

round='without a location, main stands for all stores'
deck 0 c store set main --encrypt --dry-run
lacks err 'store usb'
deck 0 c config unset storage.backup_store --yes
deck 0 c store set main --encrypt --dry-run
says err 'Encrypt each new backup in the store usb'
lacks err 'store open'

round='the sheet is declined'
adds_at_terminal one n
deck 0 c config get store.one.encrypt
grep -qx yes "$tmp/out" || unsafe 'the store is not encrypted'
look
says out '^problem +protection +no emergency sheet'

round='the sheet is shown'
passphrase=$(cat "$tmp"/backup-*.password)
adds_at_terminal two ''
says out "Passphrase: +$passphrase"
says out 'vault.invalid/two \(two\)'
look
lacks out sheet
exit $bad
