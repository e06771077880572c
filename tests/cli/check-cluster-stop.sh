#!/bin/bash
# cluster stop and cluster start without a guard, on hosts whose timers never fire.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

acts_are() { # WHAT VM...
	[ "$(awk -v what="$1" '$2 == "end" && $3 == what { print $4 }' "$tmp/alpha/acts" | uniq | xargs)" = "${*:2}" ] ||
	    fail "the order of $1 is not: ${*:2}"
}
has_timers() { compgen -G "$tmp/*/*.timer" >/dev/null; }

world alpha
world beta
for tool in systemctl systemd-run; do ln -s "$PWD/tests/fixtures/bin/timers" "$tmp/alpha/bin/$tool"; done
for vm in db web old; do guest alpha $vm; done
runs alpha db
runs alpha web --p---
serve alpha beta
echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha beta) ); } );
    vms = ( { match = \"db\"; start_order = 1; home = \"alpha\"; },
    { match = \"*\"; home = \"alpha\"; autostart = \"no\"; } );" >"$tmp/c.conf"

deck 2 c cluster stop --deadline 5s --yes
deck 2 c cluster stop other --yes
deck 4 c --read-only cluster stop --yes
deck 4 c cluster stop
deck 0 c cluster stop --dry-run
in_order 'shutdown of web' 'shutdown of db' 'power off'
says err 'the VMs need xendeck cluster start'
! has_timers || fail 'a timer was set without consent'

deck 0 c cluster stop --deadline 20m --yes
acts_are unpause web
acts_are shutdown web db
for host in alpha beta; do
	grep -q 'on-active=1[01][0-9][0-9] .*poweroff' "$tmp/$host"/xendeck-deadline-*.timer || fail 'no deadline'
	says $host/xendeck-poweroff.timer poweroff
done
deck 4 c ha resume
says err 'run xendeck cluster start'

deck 0 c cluster start --yes
! has_timers || fail 'a host will still power off'
acts_are create db web
deck 6 c guard status
says out '^c: failover is manual$'

touch "$tmp/alpha/deaf.web"
for deadline in '' --deadline=20m; do
	round="Ctrl-C $deadline"
	: >"$tmp/alpha/acts"
	"$build/xendeck" -c "$tmp/c.conf" cluster stop $deadline --yes >"$tmp/out" 2>"$tmp/err" &
	until_true 60 grep -q 'end shutdown web' "$tmp/alpha/acts" || fail 'no shutdown'
	[ -n "$deadline" ] || ! grep -qs poweroff "$tmp"/*/*.timer || unsafe 'a timer would kill web'
	kill -INT $!
	! wait $! || fail 'it has succeeded'
	says err 'the stop is cancelled'
	! has_timers || unsafe 'a host will still power off'
done
exhaustive || exit $bad

round='without a deadline, nothing is killed'
: >"$tmp/alpha/acts"
patience=400 deck 1 c cluster stop --yes
says err 'hosts stay on.*still run: web$'
acts_are destroy
! grep -qs poweroff "$tmp"/*/*.timer || fail 'a host will power off'
deck 0 c cluster start --yes

round='cluster start cancels a stop'
touch "$tmp/alpha/deaf.web"
: >"$tmp/alpha/acts"
begin -c "$tmp/c.conf" cluster stop --deadline 20m --yes
until_true 60 grep -q 'end shutdown web' "$tmp/alpha/acts" || fail 'no shutdown'
deck 0 c cluster start --yes
ends 1
! has_timers || fail 'a host will still power off'
acts_are shutdown web

round='a guest ignores its shutdown, and a timer does not start'
touch "$tmp/beta/idle.timers"
patience=400 deck 1 c cluster stop --deadline 2m --yes
says err 'did not shut down in time: web$'
says err 'xendeck-poweroff.timer did not start'
acts_are destroy web
says alpha/xendeck-poweroff.timer poweroff

round='it is too late to cancel'
echo stopping >"$tmp/alpha/system-state"
deck 1 c cluster start --yes
says err 'shutting down already'
[ -z "$(domains alpha)$(domains beta)" ] || fail 'a VM was started'
rm "$tmp/alpha/system-state"

round='a shutdown ends the wish for a VM that is down'
deck 1 c shutdown old --yes
deck 0 c shutdown web --yes
says out 'it stays stopped'
deck 0 c cluster start --yes
[ "$(domains alpha)$(domains beta)" = 'db -b----,' ] || fail 'other VMs than db run'

round='a more urgent stop does not wait'
rm "$tmp/beta/idle.timers"
deck 0 c start web --on alpha --yes
: >"$tmp/alpha/acts"
begin -c "$tmp/c.conf" cluster stop --deadline 60m --yes
until_true 60 grep -q 'end shutdown web' "$tmp/alpha/acts" || fail 'no shutdown'
"$build/xendeck" -c "$tmp/c.conf" cluster stop --deadline 10m --yes >"$tmp/second" 2>&1 &
second=$!
until_true 60 compgen -G "$tmp/alpha/xendeck-deadline-5??.timer" || fail 'the deadline stays'
rm "$tmp/alpha/deaf.web"
wait "$second" || fail "$(<"$tmp/second")"
ends 0
acts_are destroy
