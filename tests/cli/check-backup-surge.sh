#!/bin/bash
# After a surge, the last good backup outlives every pruning until somebody
# acknowledges that. No guard runs.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

rule() { # [MORE-SETTINGS STORES]
	configure "${2:-}
	    backups = ( { match = \"db\"; exclude = [ \"xvdb\" ]; keep_last = 1; keep_hourly = 0;
	    keep_daily = 0; keep_weekly = 0; keep_monthly = 0; ${1:-} } );"
}
back_up() { # [OPTION...]
	deck 0 c backup create db "$@"
	id=$(sed -En 's/.*backup ([0-9TZ]+) of db.* is stored.*/\1/p' "$tmp/out")
}
is_calm() { ! grep -q surge "$tmp/out" || fail 'that is no surge'; }
rewrite() { yes "$1" | put /dev/alpha/root 256 17000; } # WORD
prune_spares() { # ID [STORE]
	deck 0 c backup prune db --yes
	borg list --short "$tmp/${2:-store}/c/db" | grep -q "^$1.manifest" || unsafe "backup $1 is gone"
}
listed() { # ID REGEX
	deck 0 c backup list db --json
	says out "\"backup\": \"$1\".*$2"
}

rule
stop_all alpha
truncate -s 72M /dev/alpha/root
for block in 0 16 32; do
	scribble /dev/alpha/root $block 16
	back_up
	is_calm
done
good=$id
cp /dev/alpha/root "$tmp/good"

round='a surge'
rewrite encrypted
back_up
says out "a surge of 6[67].*M changed after backup $good, .*acknowledge surge db"
listed "$good" '"changed_kb": 64,.*"is_surge": false, "is_held": true'
says out "\"backup\": \"$id\".*\"is_surge\": true"
has_volumes alpha 'data root xdbase..root xdbase..root'
deck 4 c backup delete db --backup "$good" --yes
says err 'last one before a surge'
deck 0 c rewind db --to "$id" --dry-run
says err "may hold a surge of changes. The last backup before that is $good"

round='the hold is in the store'
mv "$XDG_STATE_HOME" "$tmp/first-state"
prune_spares "$good"
rm -r "$XDG_STATE_HOME"
mv "$tmp/first-state" "$XDG_STATE_HOME"

round='the way back is short, and no surge'
deck 0 c backup restore db --backup "$good" --yes
same /dev/alpha/root "$tmp/good"
back_up
listed "$id" '"changed_kb": 0,.*"is_surge": false'
exhaustive || exit $bad
deck 0 c backup list db
says out 'MARKS +NOTE +CHANGED$'

round='a full pool loses the bases, and a new journal learns of the surge'
lose_journal
echo 95 >"$tmp/alpha/used"
back_up
[[ $(volumes alpha) != *xdbase* ]] || fail "alpha has $(volumes alpha)"
rm "$tmp/alpha/used"
prune_spares "$good"
deck 0 c status
says out "^hint +alarms +db: 97 % of its data"
says out "Run: xendeck rewind db --to $good"

round="an acknowledgement releases it, but not the user's own mark"
deck 0 c backup keep db "$good"
deck 0 c acknowledge surge db
says out "Pruning may now delete backup $good"
prune_spares "$good"
deck 0 c backup keep db "$good" --release --yes
deck 0 c backup prune db --yes
says out 'pruned 1 '
back_up
is_calm

round='a trim'
rm -r "$tmp/store" "$tmp/.cache/borg" "$XDG_STATE_HOME"
rewrite plain
for block in 0 16 32; do
	scribble /dev/alpha/root $block 16
	back_up
done
for ((block = 256; block < 17000; block += 256)); do discard /dev/alpha/root $block 128; done
back_up
listed "$id" '"changed_kb": 0,'
[ "$(grep -c changed_kb "$tmp/out")" = 3 ] || fail 'the first backup has a figure'

round='backups that read everything, and a further store'
rule 'incremental = false; stores = [ "main", "far" ];' "stores = ( { name = \"far\"; location = \"$tmp/far\"; } );"
back_up --store far
back_up --store far
far=$id
back_up --store main
good=$id
scribble /dev/alpha/root 256 17000
back_up --store main
says out "a surge of .* changed after backup $good"
back_up --store far
prune_spares "$good"
prune_spares "$far" far

round='a further surge holds its point too'
for _ in 1 2 3; do back_up --store main; done
further=$id
scribble /dev/alpha/root 256 17000
back_up --store main
prune_spares "$further"
prune_spares "$good"

round='an acknowledgement releases one surge'
deck 0 c acknowledge surge db
says out "further surge.*xendeck acknowledge surge db"
prune_spares "$further"

round='a second attack after the way back'
rm -r "$tmp/store" "$tmp/far" "$tmp/.cache/borg" "$XDG_STATE_HOME"
rule
for block in 0 16 32; do
	scribble /dev/alpha/root $block 16
	back_up
done
good=$id
rewrite encrypted
back_up
deck 0 c rewind db --to "$good" --yes
rewrite encrypted
back_up
says out "a further surge came after backup $good"
exit $bad
