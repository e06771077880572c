#!/bin/bash
# status names settings that do less than they seem to: 0.5.0's --encrypt, and a rule
# that hides the stores of another.
# shellcheck source=tests/lib/thin.sh
thin_hosts=alpha
. "$(dirname "$0")/../lib/thin.sh"

look() { "$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" || [ $? = 6 ]; }

configure
deck 0 c backup create db
look
lacks out unencrypted

(umask 077 && echo secret >"$tmp/passphrase")
sed -i "s|backup_store =|backup_passphrase_file = \"$tmp/passphrase\"; &|" "$tmp/c.conf"
look
says out '^problem +protection +the store main gets unencrypted backups'
deck 0 c store set main --encrypt
look
lacks out 'gets unencrypted'

round='a rule that hides the stores of another'
configure "stores = ( { name = \"usb\"; location = \"$tmp/usb\"; } );
    backups = ( { match = \"db*\"; every = \"6h\"; }, { match = \"*\"; stores = [ \"main\", \"usb\" ]; } );"
look
says out "^problem +protection +db is backed up only to main"
says out "config set '?backup.db\*'?.inherit'? true"
deck 0 c config set 'backup.db*.inherit' true --yes
look
lacks out 'only to main'
exit $bad
