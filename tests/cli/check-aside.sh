#!/bin/bash
# Disks that are set aside come back with one command, and replicas and backups follow.
# The guest has no uuid. core/storage/aside_return.c plans it.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

write() { scribble "/dev/$1/root" "$3" 1 && scribble "/dev/$1/data" "$3" 1 && keep_state "$1" "$2"; } # HOST NAME BLOCK
is_at() { same {"/dev/$1","$tmp/was/$2"}/root && same {"/dev/$1","$tmp/was/$2"}/data; }                # HOST NAME
undo() { deck 0 c rewind "${1:-db}" --undo --stop --yes; }
follows() { # FROM TO
	deck 0 c replicate db --to "$2"
	for disk in root data; do same /dev/{"$1/","$2/replica.db.."}$disk; done
}
backs_up() { # HOST
	deck 0 c backup create db --yes
	keep_state "$1" "$(backup_id)"
	backup_is_whole "$(backup_id)"
}

round='a wrong restore'
write alpha night 0
deck 0 c backup create db --yes
write alpha day 32
deck 0 c backup restore db --stop --yes
says err '^db goes back to [0-9: -]+ UTC, [0-9]+ \w+ ago \(backup [0-9T]+Z\)\. .* kept; undo with: xendeck rewind db --undo$'
is_at alpha night
write alpha wrong 64
deck 4 c undelete db-replaced --yes
says err 'xendeck rewind db --to db-replaced$'
follows alpha beta
undo
is_at alpha day
[ "$(domains alpha)" = 'db -b----,' ] || fail 'db has not come back'

round='the replica and the backups follow, also once the other disks are gone'
deck 0 c purge db-rewound --yes
follows alpha beta
backs_up alpha
stop_all alpha
exhaustive || exit 0

round='an undo is undone, at once and without a journal'
deck 0 c snapshot db old --yes
write alpha new 96
deck 0 c snapshot rollback db old --yes
says err '^db goes back to .* ago \(snapshot old\)'
for state in new day new; do
	lose_journal
	undo
	is_at alpha $state
done
deck 6 c doctor # the mock hosts have other problems
tr -s ' \n' ' ' <"$tmp/out" >"$tmp/joined"
says joined 'xendeck rewind db --to db-rewound'

round='one disk'
deck 0 c backup restore db --disk xvdb --yes
same /dev/alpha/data "$tmp/was/day/data"
undo
says err 'xvda is not part of db-replaced'
is_at alpha new

round='a rename'
deck 0 c snapshot rollback db old --yes
deck 0 c rename db shop --yes
undo shop
is_at alpha new
deck 0 c rename shop db --yes
deck 0 c purge --all --yes

round='a fault leaves no half'
deck 0 c snapshot rollback db old --yes
for fault in '1 fail' '2 lie' '3 fail' '4 lie'; do
	echo "$fault" >"$tmp/fault"
	deck 1 c rewind db --undo --yes
	is_at alpha day
done
undo
is_at alpha new
deck 0 c purge --all --yes

round='the writes that a failover has lost'
deck 0 c start db --yes
follows alpha beta
write alpha lost 128
stop_all alpha
without alpha
deck 0 no-alpha failover alpha --confirm-down alpha --yes
write beta since 160
follows beta alpha
deck 1 no-alpha rewind db --to db-lost --stop --yes
says err 'It may be on alpha, which is not listed'
deck 0 c rewind db --to db-lost --stop --yes
is_at beta lost
follows beta alpha
backs_up beta
undo
is_at beta since
follows beta alpha
exit "$bad"
