#!/bin/bash
# status names settings that do less than they seem to: 0.5.0's --encrypt, and a rule
# that hides the settings of another.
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

round='a store that no rule names'
configure "stores = ( { name = \"usb\"; location = \"$tmp/usb\"; } ); backups = ( { match = \"*\"; at = \"02:30\"; } );"
look
says out '^problem +protection +the store usb gets no backups'
"$build/xendeck" -c "$tmp/c.conf" alarms >"$tmp/out" || true
says out 'unused-store'
cp "$tmp/c.conf" "$tmp/unused.conf"
"$build/xendeck" -c "$tmp/c.conf" status --json >"$tmp/out" || [ $? = 6 ]
read -ra remedy < <(sed -n '/no rule names/s/.*"next": "xendeck \([^"]*\)".*/\1/p' "$tmp/out" | head -n 1)
deck 0 c "${remedy[@]}" --yes
says err 'Back up daily at 02:30 to usb'
lacks c.conf replicas
look
lacks out 'gets no backups'
cp "$tmp/unused.conf" "$tmp/c.conf"
deck 0 c backup create db --store usb
look
lacks out 'gets no backups'

round='a rule that hides the stores of another'
configure "stores = ( { name = \"usb\"; location = \"$tmp/usb\"; } );
    backups = ( { match = \"db*\"; every = \"6h\"; }, { match = \"*\"; stores = [ \"main\", \"usb\" ]; } );"
look
says out "^problem +protection +db is backed up only to main"
says out "config set '?backup.db\*'?.inherit'? true"
deck 0 c config set 'backup.db*.inherit' true --yes
look
lacks out 'only to main'

# SECTION KEY OWN GENERAL [LOSS]
hides() {
	round="{ $3 } above { $4 }"
	configure "$1 = ( { match = \"db\"; $3 }, { match = \"*\"; $4 } );"
	look
	if [ $# = 5 ]; then
		says out "^problem +protection +db $5"
		says out "config set $2.db.inherit true"
		deck 0 c config set "$2.db.inherit" true --yes
		look
	fi
	lacks out 'ignores the rule'
}
hides backups backup 'freeze = "true";' 'at = "02:30";' 'has no scheduled backups'
hides backups backup 'every = "6h";' 'freeze = "true";' 'is backed up without freeze'
hides backups backup 'every = "6h";' 'stop = true;' 'is backed up without a shutdown'
hides vms vm 'priority = 1;' 'domain_controller = "yes";' 'is not marked as a domain controller'
hides backups backup 'every = 0;' 'at = "02:30";'
hides backups backup 'every = "6h"; stop = false;' 'stop = true;'
exit $bad
