#!/bin/bash
# A failover for which no console or guard has stored what ran where. It starts what
# the survivor's records show, and fails while a VM may have run and stays down.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

fail_over() { deck "$1" c failover alpha --confirm-down alpha --yes "${@:2}"; } # CODE [ARGS...]
has() { [ "$(domains "$1")" = "$2" ] || fail "$1 runs $(domains "$1")"; }      # HOST DOMAINS
again() {                                                                      # ROUND: both hosts are up and empty
	round=$1
	power_on alpha
	drbd_mock alpha settle
	! domains beta | grep -q db || at beta xl destroy db
	stop_all beta
	lose_journal
}

mirror_db
guest alpha web
cp "$tmp/alpha/etc/web.cfg" "$tmp/beta/etc"
runs alpha web
handler_answers beta 7

round='a mirror shows its VM, and nothing shows the other'
power_off alpha
fail_over 1
has beta 'db -b----,'
says err 'unknown whether web ran on alpha.*xendeck start web --confirm-down web$'
lacks err 'restore|db is'
lacks out 'alpha: .* in use'
deck 0 c start web --confirm-down web --yes
fail_over 0
lacks err 'web|db'
exhaustive || exit 0

again 'both were stopped, one with xl'
at alpha 'xl create etc/db.cfg && xl destroy db'
runs alpha web
deck 0 c kill web --yes
power_off alpha
fail_over 0
has beta ''
lacks err 'web|db'

again 'a start fails, and a VM is skipped'
rm "$tmp"/*/etc/web.cfg
at alpha xl create etc/db.cfg
power_off alpha
fail_over 0 --without db
says err 'db is not running: you skipped it. Next: '
echo 'no such disk' >"$tmp/beta/fail.create"
fail_over 1
says err 'db is not running. Next: .*xendeck '
rm "$tmp/beta/fail.create"
fail_over 0
has beta 'db -b----,'

again 'a job has started it there, and it has no UUID'
guest alpha web
sed -i /^uuid/d "$tmp/alpha/etc/web.cfg"
truncate -s 1M "$tmp/web.img"
echo "disk = [ '$tmp/web.img,raw,xvda,rw' ]" >>"$tmp/alpha/etc/web.cfg"
cp "$tmp/alpha/etc/web.cfg" "$tmp/beta/etc"
sed -i "s|migration = |shared_paths = [ \"$tmp/*.img\" ]; &|" "$tmp/c.conf"
deck 0 c start web --on alpha --yes
power_off alpha
fail_over 0
has beta 'web -b----,'

again 'it was stopped after the last report'
runs alpha web
store_reports
deck 0 c kill web --yes
power_off alpha
fail_over 0
has beta ''
exit "$bad"
