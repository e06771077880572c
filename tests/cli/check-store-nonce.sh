#!/bin/bash
# After a store's snapshot is restored, a new machine uses no counter of the encryption twice.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

(umask 077 && echo secret >"$tmp/passphrase")
for on_host in false true; do
	round="backup_on_host = $on_host"
	configure
	sed -i "s|backup_store =|backup_on_host = $on_host; backup_passphrase_file = \"$tmp/passphrase\"; &|" "$tmp/c.conf"
	[ -d "$tmp/store/c" ] || deck 0 c backup create db
	rm -rf "$tmp/snapshot"
	cp -a "$tmp/store" "$tmp/snapshot"
	deck 0 c backup create db
	used=$(<"$tmp/store/c/db/nonce")
	rm -r "$tmp/store"
	mv "$tmp/snapshot" "$tmp/store"
	find "$tmp" -type d \( -path '*/borg/security' -o -path '*/.cache/borg' \) -prune -exec rm -r {} +
	sleep 1 # the clock must pass the last reservation
	began=$(date +%s)
	scribble /dev/alpha/root 0 8
	deck 0 c backup create db
	((16#$used < began << 31)) || fail 'the counters outrun the clock'
	((16#$(<"$tmp/store/c/db/nonce") > began << 31)) || unsafe 'counters are used twice'
done
exit $bad
