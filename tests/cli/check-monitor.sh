#!/bin/bash
# Checks, their alarms and actions, and the outputs for other monitoring systems.
# shellcheck source=tests/lib/verbs.sh disable=SC2016
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh

configure 'checks = ( { name = "a"; type = "tcp"; vms = [ "*" ]; } );
    actions = ( { type = "restart-vm"; }, { type = "mail"; to = "a"; alarms = [ "host-dwn" ]; } );'
deck 3 c config check
says err 'missing "port"'
says err 'missing "alarms" or "checks"'
says err 'unknown kind'
deck 3 c alarms --nagios
says out '^XENDECK UNKNOWN'

round='real plugins'
tool hang "sleep 600 & wait"
tool noisy 'printf "a\033[2Jb\377|x\"y=1s;2 x\"y=2\nmore|z=3\n"; exit 1'
configure "metrics_file = \"$tmp/prom\"; checks = (
    $(plugin http "check_http -I {address} -p $port" 'group = "shop";'), $(plugin tcp "check_tcp -H {ip} -p $port"),
    $(plugin hang hang 'timeout = "1 s";'), $(plugin flood yes), $(plugin noisy noisy), $(plugin absent no-such-plugin),
    $(check_of port "type = \"tcp\"; address = \"127.0.0.1\"; port = $port; timeout = \"1 s\";"),
    $(check_of soft 'type = "plugin"; command = "false"; retries = 100;'),
    { name = \"named\"; type = \"tcp\"; machines = [ \"localhost\" ]; port = $port; },
    { name = \"ping\"; type = \"ping\"; hosts = [ \"h\" ]; address = \"127.0.0.1\"; } );"
guard_start --monitor-only --read-only
for line in 'hang +critical .*timed out' 'shop +web +http +ok .*HTTP OK' 'tcp +ok .*TCP OK' 'flood +unknown .*cut off' \
    'noisy +warning .*a�\[2Jb�$' 'absent +unknown .*not found' 'port +ok' 'soft +pending .*retry' 'localhost +named +ok'; do
	grep -qE "$line" "$tmp/out" || soon prints "$line" checks
done
warnings=3
if have ping; then
	soon prints 'h +ping +ok' checks
else
	warnings='[34]'
fi
deck 0 c checks shop --json
counts 1 out '"perfdata": "time=' || fail 'not one row'
deck 2 c alarms --nagios
says out '^XENDECK CRITICAL - web: hang is critical.*\|alarms=1 warnings='"$warnings\$"
deck 0 c metrics
says out '^xendeck_check_value.*label="z",unit=""} 3$'
counts 1 out 'label="x\\"y"' || fail 'a series is there twice'
for f in out prom; do promtool check metrics <"$tmp/$f" || fail "promtool rejects $f"; done
guard_stop
soon prints 'port +stale' checks
deck 6 c alarms
says out 'monitoring .*stale'

exhaustive || exit 0

round=escalation
rm -r "$tmp/state"
text=$'it\'s "ä" \\n $(touch '$tmp$'/ran); =?x'
printf '%s\nBcc: x\n' "$text" >"$tmp/text"
configure "checks = ( $(plugin app flag) ); actions = ( { $webhook }, { type = \"mail\"; to = \"ops\"; },
    { type = \"script\"; command = \"printenv XENDECK_TEXT >>$tmp/script\"; repeat = \"1 s\"; limit = 2; recovery = false; },
    { $webhook after = \"1 h\"; }, { $webhook match = [ \"db*\" ]; },
    { type = \"restart-vm\"; checks = [ \"app\" ]; after = \"3 s\"; } );"
guard_start
soon prints 'app +ok' checks
flag_is 2
soon prints 'done +restart web' history
counts 2 script . || fail 'the limit does not hold'
kill -HUP "$guard"
soon counts 2 history 'alarm: web: app is critical'
flag_is 0
soon counts 1 hooks '^recovery web app'
guard_stop
counts 2 hooks . || fail "not one alarm and one recovery: $(<"$tmp/hooks")"
python3 -c 'import email.policy, sys
m = email.message_from_file(sys.stdin, policy=email.policy.default)
print(m["Bcc"] or m["Subject"])' <"$tmp/mail" >"$tmp/subject"
deck 0 c alarms history web
for f in hooks script subject out; do grep -qF -- "$text" "$tmp/$f" || fail "the text was changed in $f"; done
[ ! -e "$tmp/ran" ] || fail 'the text was run'
counts 1 out restart-vm || fail 'not one restart'
deck 0 c availability web
says out '^c +web +app +[1-9][0-9]?\.[0-9]+ %'
says out '^c +web +[0-9.]+ %'
tool sendmail 'echo no relay >&2; exit 1'
deck 1 c notify test
says out 'mail .*failed: no relay'
says hooks '^test '

round='a host that is down'
sleep 2 # the records above must outlive history_keep, counted in whole seconds
: >"$tmp/hooks"
configure "history_keep = \"1 s\"; checks = ( $(plugin app flag) ); actions = ( { $webhook } );" \
    '{ at = "2 s"; what = "die"; host = "h"; }'
guard_start
soon counts 1 hooks '^alarm h '
flag_is 2
soon prints 'app +unreachable .* [2-9]s ' checks history
lacks hooks app
lacks out critical
guard_stop
exit $bad
