#!/bin/bash
# tier: all
# A verification fetches each chunk once and the newest backup, checks its sum, and yields to a restore.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh

scribble /dev/alpha/root 0 1536
for incremental in true true false false; do
	configure "backups = ( { match = \"db\"; exclude = [ \"xvdb\" ]; incremental = $incremental; } );"
	scribble /dev/alpha/root 5 1
	deck 0 c backup create db
done
id=$(backup_id)
use_vault

for mib in 12 6; do # the second time, the newest backup has matched before
	: >"$tmp/wire"
	deck 0 c backup verify db
	fetched=$(stat -c %s "$tmp/wire")
	((fetched > mib << 20 && fetched < (mib + 3) << 20)) || fail "it fetched $fetched bytes, not about $mib MiB"
done

# While $tmp/stall exists, the next borg with that word in it keeps the lock and hangs.
install -D /dev/fd/0 "$tmp/bin/borg" <<END
#!/bin/bash
if [[ -e $tmp/stall && \$* = *\$(<$tmp/stall)* ]]; then
	set -- with-lock $repository sh -c 'rm $tmp/stall; exec sleep 600'
fi
[[ ! -e $tmp/mute || \$* != *\$(<$tmp/mute)* ]] || exit 0
exec $(command -v borg) "\$@"
END
PATH=$tmp/bin:$PATH

round='a restore preempts a verification'
echo --verify-data >"$tmp/stall"
begin -c "$tmp/c.conf" backup verify db
until_true 120 test ! -e "$tmp/stall" || fail 'no verification'
mv "$tmp/out" "$tmp/verify"
deck 0 c backup restore db --as rescue --yes
same /dev/alpha/rescue-xvda /dev/alpha/root
ends 0
says verify 'all backups of db are intact'

round='a restore preempts a test'
configure ''
sed 's/storage = {/& backup_bandwidth = "1M";/' "$tmp/c.conf" >"$tmp/slow.conf"
install /dev/fd/0 "$tmp/alpha/xl.create" <<END
#!/bin/sh
cp "\$(grep -o '/dev/[^,]*' "\$2" | head -n 1)" $tmp/tested
exit 1
END
is_copying() { pgrep -f "$repository::$id.xvda" >/dev/null; }
begin -c "$tmp/slow.conf" backup test db
until_true 120 is_copying || fail 'no test'
deck 0 c backup extract db --to "$tmp/image"
[ ! -e "$tmp/tested" ] || fail 'the test went first'
ends 1
same "$tmp/tested" /dev/alpha/root

round='borg succeeds and does nothing'
echo ' check ' >"$tmp/mute"
deck 1 c backup verify db
deck 6 c alarms
deck 0 c protection
lacks out 'backup repair'
rm "$tmp/mute"
deck 0 c backup verify db

round='a sound archive with the wrong data'
borg delete "$repository::$id.xvda"
scribble /dev/alpha/root 5 1
borg create "$repository::$id.xvda" - </dev/alpha/root
deck 1 c backup verify db
says err "damaged backups of db: $id$"

round='a damaged backup displaces no good one'
configure 'backups = ( { match = "db"; keep_last = 2; keep_daily = 0; keep_weekly = 0; keep_monthly = 0; } );'
deck 0 c backup prune --yes
says out 'pruned 1 '

round='damage hides no deletion'
borg delete --first 2 "$repository"
deck 1 c backup verify db
says err 'vanished.*damaged too'
exit $bad
