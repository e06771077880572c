#!/bin/bash
# rewind: which point a word means, and what it does when it cannot see all.
# tests/life/check-rewind.sh compares the bytes of each point.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

time_of() { sed -E 's/(....)(..)(..)T(..)(..)(..)Z/\1-\2-\3 \4:\5:\6/' <<<"$1"; } # ID
# shellcheck disable=SC2317 # until_true calls it
has_passed() { [[ $(date -u +%Y%m%dT%H%M%SZ) > $1 ]]; }
back_up() { # sets id, which is then in the past
	scribble /dev/alpha/root 0 1
	deck 0 c backup create db
	id=$(backup_id)
	keep_state alpha "$id"
	until_true 100 has_passed "$id" || fail 'the clock stands still'
}

expect 0 help --all
lacks out 'rewind-|rewind --to ='
expect 0 rewind --to --help
says out '^usage: xendeck rewind --to POINT VM \[--as NAME\]'

round='a copy does not start with the address of its running original'
expect 4 --demo=pair rewind web1 --to 2h --as copy --start --yes
says err 'address of web1, which is running.*--isolated'
expect 4 --demo=pair backup restore web1 --as copy --start --yes
expect 0 --demo=pair rewind web1 --to 2h --as copy --isolated --start --dry-run
expect 0 --demo=sandbox backup restore web1 --as copy --yes
expect 4 --demo=sandbox start copy --yes
says err 'Risk: copy would run beside web1'
expect 0 --demo=sandbox start copy --keep-identity --dry-run --yes
expect 0 --demo=sandbox stop web1 --yes
expect 0 --demo=sandbox start copy --dry-run --yes
expect 4 --demo=sandbox start web1 copy --dry-run --yes

round='no command starts an original beside its copy'
beside() {
	expect 4 --demo=sandbox "$@" --start --dry-run --yes
	says err 'Risk: .* would run beside copy'
	expect 0 --demo=sandbox "$@" --start --keep-identity --dry-run --yes
}
expect 0 --demo=sandbox start copy --yes
beside rewind web1 --to 2h
beside backup restore web1
beside backup restore web1 --as second
expect 0 --demo=sandbox rewind web1 --to 2h --as second --isolated --dry-run --yes
expect 0 --demo=sandbox start web1 --keep-identity --yes
expect 0 --demo=sandbox rewind web1 --to 2h --dry-run --yes # it only restarts
expect 0 --demo=sandbox stop web1 --yes
expect 0 --demo=sandbox delete web1 --yes
beside backup restore web1

round='a surge that somebody has acknowledged'
expect 0 --demo=pair rewind db1
surge=$(awk '$NF == "surge" { print $1 }' "$tmp/out")
clean=$(awk '$NF == "surge" { print last } { last = $1 }' "$tmp/out")
expect 0 --demo=pair rewind db1 --to "$surge" --dry-run
says err 'holds a surge of changes, which may have begun some backups earlier'
lacks err 'last backup before'
expect 0 --demo=pair rewind db1 --to "$clean" --dry-run
lacks err surge

round=
deck 0 c rewind db
says err 'no point'
deck 1 c rewind db --undo --yes
back_up
first=$id
back_up
second=$id
deck 0 c snapshot db yesterday --yes
deck 0 c rewind db
in_order "^$first .* backup" "^$second .* backup" '^yesterday .* snapshot'

round='never a later point'
deck 1 c rewind db --to 1h --yes
says err "its oldest is $first"
deck 0 c rewind db --to "$(time_of "$first")" --yes
same /dev/alpha/root "$tmp/was/$first/root"
says err 'some seconds after'
deck 0 c rewind db --undo --yes
same /dev/alpha/root "$tmp/was/$second/root"

round='an ID that is gone means no earlier backup'
deck 1 c rewind db --to "$(date -u +%Y%m%dT%H%M%SZ)" --yes

round='a damaged backup'
verified=$XDG_STATE_HOME/xendeck/backup-cache/c/db/$second.verified
echo FAILED >"$verified"
deck 1 c rewind db --to "$second" --yes
says err 'is damaged'
deck 0 c rewind db --to now --store main --dry-run
says err "$second.* is damaged"
says err "backup $first"
rm "$verified"

round='a time leaves no disk as it is now, and --full means the store'
deck 0 c volume snapshot /dev/alpha/data one --yes
deck 0 c rewind db --to now --dry-run
says err 'nearer snapshot one.* is partial'
lacks err 'stays as it is'
deck 2 c rewind db --to yesterday --full --yes
deck 0 c rewind db --to now --full --dry-run
says err "backup $second"
says err 'snapshots stay with the present disks'

round='a snapshot of that name on another host has its own time'
guest beta web
echo "disk = [ '/dev/beta/root,raw,xvda,rw' ]" >>"$tmp/beta/etc/web.cfg"
truncate -s 1M /dev/beta/root
date_of() { deck 0 c rewind db --json && grep -o '"date_ms": *[0-9-]*' "$tmp/out" >"$tmp/$1"; }
date_of before
deck 0 c snapshot web yesterday --yes
date_of after
cmp -s "$tmp/before" "$tmp/after" || unsafe "db's snapshot got the time of web's"
deck 0 c snapshot delete web yesterday --yes
date_of after
cmp -s "$tmp/before" "$tmp/after" || fail "db's snapshot has lost its time"

round='a store that cannot be asked'
mv "$tmp/store/c/db" "$tmp/away"
deck 1 c rewind db
says err 'points may be missing'
deck 4 c rewind db --to now --yes
says err 'a backup may be nearer'
deck 1 c rewind db --to "$first" --yes
says err 'cannot find a point'
mv "$tmp/away" "$tmp/store/c/db"

round='an isolated copy'
echo "vif = [ 'mac=00:16:3e:00:00:01,bridge=xenbr0' ]
channel = [ 'connection=socket,path=/run/db.sock,name=agent' ]" >>"$tmp/alpha/etc/db.cfg"
deck 0 c backup create db
sed -i '/^vif/d; /^channel/d' "$tmp/alpha/etc/db.cfg"
deck 2 c rewind db --to now --isolated --yes
deck 2 c rewind db --to now --as db --yes
deck 2 c rewind db --to yesterday --as check --yes
deck 0 c rewind db --to now --as check --isolated --yes
! grep -E '^(vif|channel)' "$tmp/alpha/etc/check.cfg" || unsafe 'the copy is connected'
deck 0 c list name=check
says out '^check +alpha +running'

exhaustive || exit $bad

round='a name comes before a time, and a stopped VM starts only if asked'
deck 0 c kill db --yes
scribble /dev/alpha/root 0 1
deck 0 c rewind db --to yesterday --yes
same /dev/alpha/root "$tmp/was/$second/root"
lacks out 'start db'
deck 0 c rewind db --undo --start --yes
deck 0 c list name=db
says out '^db +alpha +running'

round='a disk that is newer than the backup'
truncate -s 1M /dev/alpha/more
cp "$tmp/alpha/etc/db.cfg" "$tmp/db.cfg"
sed -i "s|xvdb,rw'|&, '/dev/alpha/more,raw,xvdc,rw'|" "$tmp/alpha/etc/db.cfg"
deck 0 c rewind db --to "$first" --dry-run
says err "xvdc is not part of backup $first, and stays as it is"
cp "$tmp/db.cfg" "$tmp/alpha/etc/db.cfg"

round='a host that cannot be asked'
without alpha
deck 1 no-alpha rewind db
says out "^$second "

round='a deleted VM'
deck 0 c kill db --yes
deck 0 c delete db --yes
deck 0 c purge db --yes
deck 1 c rewind db --undo --yes
deck 0 c rewind db --to "$first" --yes
same /dev/alpha/db-xvda "$tmp/was/$first/root"
exit $bad
