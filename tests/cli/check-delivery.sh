#!/bin/bash
# What guard must not forget when it restarts: unsent notifications and the limits of actions.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh

round='a redirect'
configure "actions = ( { type = \"webhook\"; url = \"http://127.0.0.1:$port/moved\"; } );"
deck 1 c notify test
says out 'webhook .*failed: HTTP status 301'

round='a relay that is down'
tool sendmail "cat >$tmp/try.\$\$; [ -e $tmp/relay ] || { echo no relay; exit 75; }
    cat $tmp/try.\$\$ >>$tmp/\$(sed -n 's/^To: //p' $tmp/try.\$\$)"
events_of() { sed -n 's/^event: //p' "$tmp/$1" | xargs; } # RECIPIENT
configure "checks = ( $(plugin app flag) );
    actions = ( { type = \"mail\"; to = \"ops\"; }, { type = \"mail\"; to = \"each\"; messages = \"per-alarm\"; },
    { $webhook limit = 1; }, { type = \"script\"; command = \"true\"; } );"
flag_is 2
guard_start
soon counts 1 hooks '^alarm web'
soon grep -q 'mail for web: failed: .*no relay' "$tmp/history"
soon grep -rqx --include='try.*' 'To: ops' "$tmp"
flag_is 0
soon counts 1 hooks '^recovery web'
guard_stop
touch "$tmp/relay"
deck 0 c notify test
[ "$(events_of ops) $(events_of each)" = 'test test' ] || fail "the test has sent guard's mail"
guard_start
soon counts 1 ops '^event: recovery'
soon counts 1 each '^event: recovery'
[ "$(events_of ops)" = 'test recovery' ] || fail "not the present state alone: $(<"$tmp/ops")"
[ "$(events_of each)" = 'test alarm recovery' ] || fail "wrong mails: $(<"$tmp/each")"
! grep -F '(null)' "$tmp"/{ops,each} || fail 'the late all-clear has no text'

round='the limit'
flag_is 2
soon counts 1 ops '^event: alarm'
soon counts 2 each '^event: alarm'
guard_stop
counts 1 hooks '^alarm web' || fail 'the restart has reset the limit'

round="the cluster's cap"
rm -r "$tmp/state"
configure "checks = ( $(plugin app flag) ); actions = ( { type = \"restart-vm\"; checks = [ \"app\" ]; } );"
sed -i "s/vms = ( { name = \"web\"/vms = ( $(printf '{ name = "w%s"; host = "h"; memory = "128 MiB"; }, ' 1 2 3 4 5 6){ name = \"web\"/" "$tmp/c.conf"
guard_start
soon counts 2 history 'restart-vm .*failed: .*cap of 5'
counts 5 history 'begin: restart' || fail 'not five restarts'
guard_stop

round='metrics'
tool flag 'echo "OK|big=1234567890123456c"'
configure "checks = ( $(plugin app flag), $(plugin json "echo '{\\\"vm\\\":\\\"{name}\\\"}' [0-9]{3}") );"
guard_start
soon prints '^xendeck_check_value.* 1234567890123456$' metrics
soon prints '^xendeck_guard_up\{cluster="c"\} 1$' metrics
says out '^xendeck_guard_heartbeat_expiry_seconds\{cluster="c"\} [1-9]'
says out '^xendeck_metrics_timestamp_seconds [1-9]'
soon prints 'json +ok .*\{"vm":"web"\} \[0-9\]\{3\}' checks
guard_stop
deck 0 c metrics
says out '^xendeck_guard_up\{cluster="c"\} 0$'
for words in 'alarms --nagios x' 'alarms --json --nagios' '--bogus alarms --nagios' 'alarms --nagios -c' 'alarm-s --nagios'; do
	# shellcheck disable=SC2086
	deck 3 c $words
	says out '^XENDECK UNKNOWN'
done
exit $bad
