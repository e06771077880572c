#!/bin/bash
# 0.5.0's --encrypt left a folder's earlier repositories unencrypted, and status says so.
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
exit $bad
