#!/bin/bash
# fence, failover and guard, with Debian's fence_dummy and hosts behind a real sshd.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

for h in alpha beta gamma; do world $h; done
for g in web db; do
	guest alpha $g
	runs alpha $g
done
cp "$tmp"/alpha/etc/* "$tmp/beta/etc"
cp "$tmp"/alpha/etc/* "$tmp/gamma/etc"
ln -s /bin/true "$tmp/alpha/bin/ping" # in every host's PATH
serve_env="HEALTH_ROOT=/nonexistent XENDOM_CONFIG=$tmp/xendomains" serve alpha beta gamma
printf 'swordfish\r\n' >"$tmp/password"

outlet() { # NAME [SETTINGS]
	printf on >"$tmp/$1"
	echo "{ agent = \"fence_dummy\"; options = [ \"status_file=$tmp/$1\" ]; ${2:-} }"
}
script() { # NAME BODY [TIMEOUT]
	printf '#!/bin/sh\n%s\n' "$2" >"$tmp/$1"
	chmod +x "$tmp/$1"
	echo "{ agent = \"$tmp/$1\"; timeout = \"${3:-60s}\"; password_file = \"password\"; }"
}
configure() { # ALPHA'S-DEVICES; $alpha_port makes it unreachable
	echo "clusters = ( { name = \"c\"; on_host_down = \"auto\"; hosts = (
	    $(port=${alpha_port:-$port} host_more="fence = ( $1 );" hosts alpha), $(hosts beta gamma) ); } );
	    vms = ( { match = \"*\"; preferred_hosts = [ \"beta\" ]; } );" >"$tmp/c.conf"
}

configure '{ agent = "x"; options = [ "password=swordfish", "action=reboot", "lanplus" ]; }'
expect 3 config check "$tmp/c.conf"
for text in 'use password_file' 'set by xendeck' 'KEY=VALUE'; do says err "$text"; done
lacks err swordfish

echo "clusters = ( { name = \"c\"; hosts = (
    $(host_more="fence = ( $(outlet left) );" hosts alpha beta) ); } );" >"$tmp/c.conf"
deck 4 c fence alpha off --yes
says err 'alpha and beta have the same fence device'
deck 6 c doctor
says out 'alpha and beta have the same fence device'

if exhaustive; then
	# An agent may word its answer freely, but a script with a syntax error has none.
	configure "$(script agent 'echo outlet 3 is off; exit 2')"
	deck 0 c fence alpha
	says out 'power is off'
	configure "$(script agent 'echo connecting
	fi')"
	deck 1 c fence alpha

	# The BMC outweighs one outlet of two.
	configure "$(script bmc 'grep -q =status'), $(outlet left)"
	deck 1 c fence alpha off --yes
	says err 'still reports power on'
	deck 0 c fence alpha
	says out 'power is on'

	# So does a later device, which a fence then switches off too.
	configure "$(outlet left), $(outlet right)"
	printf off >"$tmp/left"
	deck 0 c fence alpha
	says out 'power is on'
	deck 0 c fence alpha off --yes
	says right off
	rm -r "$tmp/state" # that fence would count against max_fences
	configure "$(outlet left), $(script stuck 'exit 0')"
	deck 1 c fence alpha off --yes
	says err 'still reports power on'
fi

configure "$(outlet left 'level = 1;'), $(outlet right 'level = 1;')"
printf off >"$tmp/left"
deck 0 c fence alpha
says out 'alpha: power is on'
deck 4 c fence alpha off
deck 4 c failover alpha --yes
says err 'alpha is up'
deck 1 c fence beta
says err 'no fence device'

deck 1 c ha hold
says err 'no guard of cluster c uses this journal'
deck 2 c ha hold --force --for soon
deck 0 c ha hold --force --for 1s
until_true 30 sh -c '"$0" -c "$1" guard status | grep -q "not running"' "$build/xendeck" "$tmp/c.conf" ||
    fail 'the hold does not expire'

# One guard per cluster. It reloads, and survives a bad configuration.
begin -c "$tmp/c.conf" guard
until_true 30 test -s "$tmp/out"
mv "$tmp/out" "$tmp/log"
until_true 60 grep -q 'beta has no fence device' "$tmp/log" || fail 'no reason'
pause=0.4 until_true 60 python3 -c 'import sqlite3, sys
sys.exit(sqlite3.connect(sys.argv[1]).execute("SELECT count(*) FROM heard").fetchone()[0] < 3)' \
    "$tmp/state/xendeck/journal.db" || fail 'the journal has no record of the hosts'
deck 4 c guard
says err 'already runs'
deck 0 c ha hold
deck 6 c guard status
says out 'on hold'
deck 0 c ha resume
deck 6 c guard status
says out 'if beta fails: no failover: beta has no fence device'
lacks out 'Start guard'
deck 6 c ha status
says out '^Guard runs on an admin machine'
deck 6 c guard status --json
python3 -c 'import json, sys; assert "beta" in [h["host"] for h in json.load(sys.stdin)["hosts"]]' \
    <"$tmp/out" || fail 'no forecast'
deck 6 c alarms
says out 'ha-not-armed.*beta has no fence device'
echo junk >>"$tmp/c.conf"
kill -HUP "$pid"
until_true 30 grep -q 'keeping the old' "$tmp/log" || fail 'no refused reload'
configure ''
kill -HUP "$pid"
until_true 60 grep -q 'alpha has no fence device' "$tmp/log" || fail 'no reload'
if exhaustive; then
	# A host that hangs delays a command for longer than guard's sign of life lasts.
	touch "$tmp/gamma/hang.list"
	XENDECK_CLOCK+=' stretch=1' deck 0 c --timeout 31s ha hold --dry-run
	rm "$tmp/gamma/hang.list"
fi
kill "$pid"
ends 0
deck 6 c guard status
says out 'guard is not running'
# With another journal, a guard started by hand would run beside the service.
says out 'Next: Start guard: systemctl enable --now xendeck-guard\.'
says out 'If it runs already'
deck 6 c ha status
says out '^To run guard on the hosts instead'

# Debian's script restores with any value.
printf 'XENDOMAINS_SAVE=/nonexistent\nXENDOMAINS_RESTORE=false\n' >"$tmp/xendomains"
deck 6 c doctor
says out 'alpha saves its guests at shutdown'
rm "$tmp/xendomains"

guard_begin() {
	begin -c "$tmp/c.conf" guard
	until_true 30 test -s "$tmp/out"
	mv "$tmp/out" "$tmp/log"
}
logs() { until_true 60 grep -qE -- "$1" "$tmp/log" || fail "guard does not log: $1"; }
guard_end() {
	kill "$pid"
	ends 0
}

if exhaustive; then
	# A failed start is retried soon. An end without a log is an alarm.
	guest alpha cron
	guest alpha cron2
	for h in alpha beta gamma; do echo 'unable to add disk devices' >"$tmp/$h/fail.create"; done
	sed -i 's/vms = (/& { match = "cron*"; autostart = "yes"; },/' "$tmp/c.conf"
	guard_begin
	logs 'alarm: cannot start cron'
	rm "$tmp"/*/fail.create
	logs '2 VMs started'
	grep -lE '^cron2? ' "$tmp"/*/doms/* | xargs rm
	for vm in cron cron2; do logs "alarm: $vm is down, and it is unknown whether it crashed"; done
	deck 6 c alarms --json
	for vm in cron cron2; do says out "ha-blocked.*$vm is down"; done
	deck 0 c shutdown cron cron2 --yes
	for vm in cron cron2; do logs "$vm: stopped on purpose"; done
	guard_end
	rm "$tmp"/*/etc/cron*.cfg
	for h in alpha beta gamma; do : >"$tmp/$h/acts"; done
fi

alpha_port=1
configure ''
deck 4 c failover alpha --yes
says err 'confirm-down alpha'
deck 0 c failover alpha --confirm-down alpha --dry-run

# None of these is proof.
for body in 'exit 0' 'grep -q =status && exit 2; exit 0' 'sleep 30' 'grep password; exit 1'; do
	round=$body
	limit=60s
	[ "$body" != 'sleep 30' ] || limit=1s
	configure "$(script agent "$body" $limit)"
	deck 1 c failover alpha --yes
	says err 'web is not running'
	[ -z "$(domains beta)$(domains gamma)" ] || unsafe 'started without a fence'
	! grep -rq swordfish "$tmp"/{out,err,state} || fail 'the password leaks'
done
round=

# Nor is a device's "off", while the host answers pings.
configure "$(outlet left)"
deck 1 c failover alpha --yes
says err 'alpha: answers pings'
[ -z "$(domains beta)$(domains gamma)" ] || unsafe 'started despite a ping'
ln -sf /bin/false "$tmp/alpha/bin/ping"

# The second device works, and the preferred host fails.
configure "$(script agent "cat >$tmp/stdin; exit 1"), $(outlet left)"
echo 'no such disk' >"$tmp/beta/fail.create"
deck 0 c failover alpha --yes --json
python3 -c 'import json, sys; assert [j["state"] for j in json.load(sys.stdin)["jobs"]] == ["failed", "done"]' \
    <"$tmp/out" || fail 'not two jobs'
says stdin '^password=swordfish$'
says left off
[ "$(count gamma 'end unpause')" = 2 ] || fail "gamma has $(domains gamma)"

exhaustive || exit 0

# A host that answers pings is not off. One that is confirmed down blocks nothing.
ln -sf /bin/true "$tmp/alpha/bin/ping"
guard_begin
logs 'alpha blocks every failover: other hosts still reach it'
guard_end
rm "$tmp/alpha/bin/ping"
script alpha/bin/ping 'echo 100% packet loss; exit 1' >/dev/null
configure ''
guard_begin
logs 'alpha blocks every failover: alpha has no fence device'
guard_end
deck 0 c failover alpha --confirm-down alpha --yes
guard_begin
logs 'not armed: beta has no fence device'
guard_end
exit $bad
