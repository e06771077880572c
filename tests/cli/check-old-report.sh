#!/bin/bash
# A failover by a stored report, which is complete only if somebody watched until
# the host died. And what commands say of a VM that such a host may have.
# shellcheck source=tests/lib/thin.sh
LOGINS=mock && . "$(dirname "$0")/../lib/thin.sh"

fail_over() { deck "$1" c failover alpha --confirm-down alpha --yes "${@:2}"; } # CODE [ARGS...]
has() { [ "$(domains beta)" = "$1" ] || fail "beta runs $(domains beta)"; }
again() { # ROUND: both hosts are up and empty
	round=$1
	ln -f "$tmp/power" "$tmp/alpha/power"
	stop_all beta
	lose_journal
}
# shellcheck disable=SC2317 # until_true calls it
is_final() {
	python3 -IS -c 'import sqlite3, sys
sys.exit(not sqlite3.connect(sys.argv[1]).execute("SELECT 1 FROM heard WHERE obs GLOB \"*final?\"").fetchall())' \
	    "$XDG_STATE_HOME/xendeck/journal.db"
}

stop_all alpha
rm "$tmp/alpha/etc/db.cfg"
for vm in web shop; do
	guest alpha $vm
	truncate -s 1M "$tmp/$vm.img"
	echo "disk = [ '$tmp/$vm.img,raw,xvda,rw' ]" >>"$tmp/alpha/etc/$vm.cfg"
	cp "$tmp/alpha/etc/$vm.cfg" "$tmp/beta/etc"
done
sed -i "s|migration = |shared_paths = [ \"$tmp/*.img\" ]; &|" "$tmp/c.conf"

round='a list has seen one VM, and nobody the other'
deck 0 c list
at alpha xl create -q etc/web.cfg
deck 0 c list
at alpha xl create -q etc/shop.cfg
cut_power alpha
fail_over 1
has 'web -b----,'
says err 'unknown whether shop ran on alpha.*xendeck start shop --confirm-down shop$'
fail_over 0 --without shop
deck 0 c start shop --confirm-down shop --yes
fail_over 0

round='the host may have any VM'
for command in 'stop db --yes' 'backup create db' 'snapshot db old --yes' 'info db' 'set db --memory 1G --yes'; do
	# shellcheck disable=SC2086 # it is words
	deck 5 c $command
	says err "cannot reach alpha, which may have a VM called 'db'"
done

again 'a list has seen a migration, which then ended'
echo "web--incoming 131072 1 --p--- $(</proc/sys/kernel/random/uuid)" >"$tmp/alpha/doms/99"
deck 0 c list
cut_power alpha
fail_over 0 --without shop
has 'web -b----,'

again 'guard has watched until the host died'
at alpha xl create -q etc/web.cfg
begin -c "$tmp/c.conf" guard
pause=0.5 until_true 600 has_reports || fail 'the journal lacks the reports'
cut_power alpha
pause=0.5 until_true 600 is_final || fail 'guard has not marked the report'
kill "$pid"
ends 0
fail_over 0
has 'web -b----,'
lacks err 'shop|unknown'

round='the host was back, and nobody watched it again'
ln -f "$tmp/power" "$tmp/alpha/power"
deck 0 c list
cut_power alpha
fail_over 1
says err 'unknown whether shop ran on alpha'
exit "$bad"
