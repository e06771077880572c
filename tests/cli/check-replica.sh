#!/bin/bash
# A replica's life: rounds, a broken one, a failover, and the old host's return.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

guard_until() { # REGEX [COMMAND...]: until it has logged that, and the command succeeds
	begin -c "$tmp/c.conf" guard
	until_true 60 grep -qE "$1" "$tmp/out" || fail "guard's log lacks: $1"
	[ $# = 1 ] || pause=1 until_true 100 "${@:2}" || fail "still false: ${*:2}"
	kill "$pid"
	ends 0
}
# shellcheck disable=SC2317 # until_true calls it
remembers_alpha() { "$build/xendeck" -c "$tmp/down.conf" failover alpha --confirm-down alpha --dry-run >/dev/null 2>&1; }
# shellcheck disable=SC2317
no_step_runs() { ! pgrep -f -- "$tmp/c.conf task " >/dev/null; }
# shellcheck disable=SC2317
status_says() { "$build/xendeck" -c "$tmp/c.conf" guard status 2>&1 | tee "$tmp/err" | grep -qE "$1"; }

echo 'viridian = 1' >>"$tmp/alpha/etc/db.cfg"
rule='replicas = ( { match = "db*"; to = [ "beta" ]; every = "1 h"; max_loss = "3 h"; } );'
configure 'replicas = ( { match = "*"; to = [ "btea" ]; every = "1 h"; max_loss = "1 min"; } );'
expect 3 config check "$tmp/c.conf"
says err 'no host is called'
says err 'must be longer'
configure
deck 2 c replicate db
says err 'with --to HOST'
deck 4 c replicate db --to alpha

alpha_port=1 configure "$rule"
mv "$tmp"/{c,down}.conf
configure "$rule"
deck 6 c alarms
says out 'db: it has no replica on beta'
: >/dev/beta/root
deck 4 c replicate db
says err '/dev/beta/root exists already'
rm /dev/beta/root
echo 95 >"$tmp/beta/used"
deck 4 c replicate db
says err 'over 90 %'
rm "$tmp/beta/used"

scribble /dev/alpha/root 0 1024
scribble /dev/alpha/data 600 16
guard_until 'sent 4.1M to the replica of db on beta' remembers_alpha
has_volumes beta 'replica.db..data replica.db..root xdrep.TIME.alpha..data xdrep.TIME.alpha..root'
[ -z "$(ls "$tmp/beta/etc")" ] || fail 'the replica has a definition'
[ "$(count alpha 'end pause') $(domains alpha)" = '1 db -b----,' ] || fail 'not marked during one pause'
deck 0 c alarms
deck 0 c outlook
says out 'db would start on beta from its replica of [0-9:]{8}, [0-9]+ s old'
deck 0 c replica list
says out 'db +alpha +beta .* ok'

# A change that the pool does not report is found by the comparison.
scribble /dev/alpha/root 2000 1
: >"$tmp/blind"
deck 1 c replicate db --verify
says err 'differed within 4M .* kept as db-differed'
rm "$tmp/blind"
same /dev/{alpha/,beta/replica.db..}root
deck 6 c alarms
deck 0 c purge db-differed --yes
deck 0 c acknowledge difference db

scribble /dev/alpha/root 16 16
deck 0 c replicate db
says out 'sent 64K'
has_volumes alpha 'data root xdrep.TIME.beta..data xdrep.TIME.beta..root'
keep_state alpha replicated

scribble /dev/alpha/root 0 1024
echo 2000000 >"$tmp/cut"
deck 1 c replicate db

# Guard promises only what max_loss allows.
forecast() { # SETTINGS REGEX
	configure "replicas = ( { match = \"db\"; to = [ \"beta\" ]; $1 } );
	    vms = ( { match = \"db\"; domain_controller = \"no\"; } );"
	sed -i 's/name = "c";/& on_host_down = "auto";/' "$tmp/c.conf"
	sed -i -E "s#name = \"(alpha|beta)\";#& fence = ( { agent = \"$tmp/fence\"; options = [ \"plug=\1\" ]; } );#g" "$tmp/c.conf"
	guard_until connected status_says "if alpha fails: $2"
}
printf '#!/bin/sh\necho Status: ON\n' >"$tmp/fence"
chmod +x "$tmp/fence"
if exhaustive; then
	forecast 'every = "1 h"; max_loss = "2 h";' 'db \(from its replica of [0-9:]{8}, [0-9]+ s old\) would restart'
	forecast 'every = "1 h";' 'db would stay down.*has no max_loss; to use it, run xendeck failover alpha'
	forecast 'every = "10 s"; max_loss = "10001 ms";' 'db would stay down.*exceeds max_loss'
	# The last guard may have begun a round. It outlives guard, and must break too.
	pause=1 until_true 200 no_step_runs || fail 'a round does not end'
fi
configure "$rule"
rm "$tmp/cut"
! cmp -s /dev/beta/replica.db..root "$tmp/was/replicated/root" || fail 'the broken round has written nothing'
keep_state alpha lost

rm "$tmp"/alpha/doms/*
deck 4 down start db --on beta
deck 4 down failover alpha --confirm-down alpha --yes
says err 'Risk: if db is one of several domain controllers'
says err 'add --without VM'
deck 0 down failover alpha --confirm-down alpha --old-controller --yes
says out 'start db on beta: starts from its replica of [0-9:]{8}, [0-9]+ s old'
for disk in root data; do same "/dev/beta/$disk" "$tmp/was/replicated/$disk"; done
says beta/etc/db.cfg '/dev/beta/root.*/dev/beta/data'
[ "$(domains beta)" = 'db -b----,' ] || fail "beta has $(domains beta)"

deck 6 c alarms
says out 'alpha has its outdated disks'
deck 0 c kill db --yes
deck 4 c start db --on alpha
says err 'outdated since it failed over to beta'
deck 0 c snapshot db now --dry-run
says out /dev/beta/root
deck 0 c start db
says out 'runs on beta'
scribble /dev/beta/root 3000 16
guard_until 'Replicated db to alpha .*kept as db-lost'
deck 0 c history --json
says out 'sent 4.1M to the replica of db on alpha"'
same /dev/alpha/deleted.db-lost.*Z..root "$tmp/was/lost/root"
same /dev/{beta/,alpha/replica.db..}root
[ ! -e /dev/alpha/root ] && [ ! -e "$tmp/alpha/etc/db.cfg" ] || fail 'the old copy can start'
deck 0 c purge db-lost --yes
deck 0 c alarms

# The way back sends only the changes, counts as a round, and turns replication round again.
scribble /dev/beta/root 100 1
keep_state beta moved
deck 0 c move db --to alpha --yes
says out 'old disks on beta are its replica'
same /dev/alpha/root "$tmp/was/moved/root"
deck 0 c replicate db
says out 'sent 0K to the replica of db on beta$'

echo 95 >"$tmp/alpha/used"
deck 1 c replicate db
says err 'replication has stopped'
has_volumes alpha 'data root'
rm "$tmp/alpha/used"
deck 0 c replicate db
says out 'sent 0.* no common snapshot'

deck 4 c replica delete db
deck 0 c replica delete db --yes
has_volumes alpha 'data root'
has_volumes beta '*'
deck 1 c replica delete db --yes
exit $bad
