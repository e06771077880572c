#!/bin/bash
# borg's client exits without reading the rest of its server's log. A verification
# must come to the same result if that log is lost, and check all of the server's files.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh

# borg would take a closed standard error for a lost connection.
lose_log() { sed -i '1a exec 3>&2 2>/dev/null' "$tmp/rsh"; }
# Only borg check passes --info.
delay_checks() { sed -i "1a case \$* in *--info*) sleep 21 ;; esac" "$tmp/rsh"; }

configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; } );'
scribble /dev/alpha/root 0 64
deck 0 c backup create db

round='an intact repository'
use_vault
lose_log
deck 0 c backup verify db

if exhaustive; then
	round='a long turn, whose end is heard'
	use_vault
	delay_checks
	deck 0 c backup verify db

	round='long turns, which might all have paused'
	lose_log
	deck 1 c backup verify db
	says err 'borg check has reported no result'
	use_vault
	lose_log
fi

round='an earlier check has paused behind a bad file, which no backup needs'
unneeded=$repository/data/0/0
cp "$unneeded" "$tmp/unneeded"
printf rot | dd of="$unneeded" bs=1 seek=60 conv=notrunc status=none
borg config "$repository" last_segment_checked 0
deck 1 c backup verify db
says err 'the repository needs a repair'
cp "$tmp/unneeded" "$unneeded"

round='a damaged backup'
rot 10
deck 1 c backup verify db
says err 'damaged backups of db: 2'
exit $bad
