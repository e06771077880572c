#!/bin/bash
# Guard's routine rounds: what they spare, that they miss no change all the same, and what
# their listing's time tells a migration.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

wrap() { # TOOL LINE: the hosts run that first
	mv "$tmp/alpha/bin/$1" "$tmp/plain"
	printf '#!/bin/sh\n%s\nexec %s "$@"\n' "$2" "$tmp/plain/$1" | install /dev/fd/0 "$tmp/alpha/bin/$1"
}
calls() { grep -cE "$1" "$tmp/calls"; }
# shellcheck disable=SC2317 # until_true calls it
has_arrived() {
	local marks=(/dev/beta/xdrep.*..root)
	[ ${#marks[@]} = 1 ] && cmp -s /dev/alpha/root "${marks[0]}" && [ "$(volumes alpha)" = "data root xdrep.TIME.beta..data xdrep.TIME.beta..root" ]
}
await_round() { pause=0.5 until_true 240 has_arrived || unsafe "the replica stays different: $(<"$tmp/guard.log")"; }

mkdir "$tmp/plain"
ln -sf "$PWD/tests/fixtures/bin/ssh" "$tmp/alpha/bin"
note="echo \"\${FAKE##*/} \${0##*/} \$*\" | cut -c -500 >>$tmp/calls"
for tool in lvs lvremove thin_delta ssh; do wrap $tool "$note"; done
wrap lvcreate "[ \$FAKE != $tmp/alpha ] || ! rm $tmp/grow 2>/dev/null || head -c 1M /dev/urandom >>/dev/alpha/root"
configure 'replicas = ( { match = "db"; to = [ "beta" ]; every = "10 s"; } );'
sed -i 's/migration = "console";//' "$tmp/c.conf"

scribble /dev/alpha/root 0 16
deck 0 c replicate db
[ "$(calls 'ssh .*ControlMaster')" = 0 ] || fail 'a first copy shares its login'

name='a routine round'
: >"$tmp/calls"
scribble /dev/alpha/root 16 1
setsid "$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/guard.log" 2>&1 &
pid=$!
await_round
[ "$(calls '^alpha ssh .*ControlMaster=auto.* beta ')" -gt 0 ] || fail 'it has a login of its own'
[ "$(calls '^beta thin_delta')" = 0 ] || fail 'it walks the replica'
[ "$(calls ' lvs .* (alpha|beta)$')" = 0 ] || fail 'it lists the volumes again'
[ "$(calls '^alpha lvremove')" = "$(calls '^alpha lvremove .*\.\.root .*\.\.data')" ] || fail 'it removes its marks one by one'

name='the disk grows between the plan and the mark'
touch "$tmp/grow"
pause=0.5 until_true 240 test ! -e "$tmp/grow" || fail 'no round follows'
await_round
kill "$pid"
ends 0
! grep -iE 'replica|paused' "$tmp/guard.log" || fail 'guard logs its routine'

name="a write to the replica behind xendeck's back"
scribble /dev/beta/replica.db..root 500 1
deck 0 c replicate db
same /dev/{alpha/,beta/replica.db..}root

name='a listing that outlasts the pause'
echo '/dev/alpha/root 6400 6000' >/run/xendeck-locks/walk.alpha.root
echo '/dev/alpha/data 0 900' >/run/xendeck-locks/walk.alpha.data
deck 4 c migrate db --to beta --dry-run
says err 'takes 6.0 s.*xendeck config set cluster.c.max_downtime 24s'
deck 0 c migrate db --to beta --max-downtime 24s --dry-run
deck 0 c maintenance alpha on --dry-run
in_order 'move db cold' 'max_downtime 24s'
deck 4 c maintenance alpha on --yes
says err 'db would be shut down.*--yes --cold'

name='a VM that has left live returns with no shutdown unasked'
sed 's/name = "c";/& max_downtime = "120 s";/' "$tmp/c.conf" >"$tmp/patient.conf"
deck 0 patient maintenance alpha on --yes
echo '/dev/beta/root 6400 6000' >/run/xendeck-locks/walk.beta.root
deck 0 c maintenance alpha off --yes --cold --dry-run
in_order 'move db cold'
deck 1 c maintenance alpha off --yes
says out 'db.*max_downtime 24s'
[ "$(count beta 'begin shutdown') $(domains beta)" = '0 db -b----,' ] || unsafe "beta has $(domains beta)"
exit $bad
exit $bad
