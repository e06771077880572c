#!/bin/bash
# Guard's host dies with 30 VMs, and returns. That takes at most four mails, of
# which one has every VM's result. The laptop's open console shows it too.
# shellcheck source=tests/cluster/rig.sh disable=SC2317
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/mail.sh
. "$rig/lib/mail.sh"

await() { # SECONDS REGEX
	wait_for "$1" shows "$2" || fail "the screen lacks '$2'"
	screen capture-pane -p
}
have_replicas() { [ "$(deck replica list | grep -c ' alpha  *beta .* ok')" = 20 ]; }
all_run_on_beta() { [ "$(vms_of beta | wc -l)" = 30 ]; }

conf_more='alarms = { host_cpu = 0; };'
boot alpha beta
enable_ha
must has_guard alpha
use_mail
for name in db{01..20}; do vm "$name" alpha thin; done
for name in web{01..10}; do vm "$name" alpha; done
must deck protect 'db*' --replica auto --yes
pause=20 must wait_for 900 have_replicas
must wait_slowly 300 is_calm
screen new -d -x 120 -y 40 nsenter --all --target "$(init_of laptop)" "${confined[@]}" \
    env HOME=/root TERM=xterm LANG=C.UTF-8 script -qc xendeck /dev/null
await 100 'HA armed'
expect_mails 0 'new VMs'

say 'power cut'
power_off alpha
await 300 'alpha OFF .* fenced'
must wait_for 600 all_run_on_beta
await 100 '30 restarted on beta'
shows 'Up to [0-9]+ min of writes lost' || fail 'the screen lacks a loss'
screen send-keys J
await 60 'fail.*alpha'
must wait_for 100 mailed '^30 VMs restarted on beta, 20 VMs lost writes'
result=$(mailed '^30 VMs restarted')
[ "$(grep -c '^db.. restarted on beta .* lost its writes after' "$result")" = 20 ] || fail 'the mail lacks a loss'
[ "$(grep -c '^web.. restarted on beta .* lost no writes' "$result")" = 10 ] || fail 'the mail lacks a VM'
deck status | grep '^problem .*alpha failed' || fail 'status lacks the incident'
deck alarms --incidents | grep '^db20 .*lost its writes' || fail 'the shell lacks a loss'
screen kill-server

say 'repair'
must deck fence alpha on --yes
must wait_for 900 mailed 'The incident is over'
mailed 'kept on alpha as db20-lost' || fail 'the all-clear does not say where the lost writes are'
wait_slowly 120 is_calm || fail 'status stays red'
deck status | grep 'alpha failed' || fail 'the incident is gone before its acknowledgement'

say 'guard moves'
must on alpha crm_resource --move --resource xd-.guard --node alpha
must wait_for 120 has_guard alpha
must wait_slowly 300 is_calm
deck acknowledge alpha | grep '^Acknowledged: alpha failed' || fail 'it cannot be acknowledged'
! deck status | grep 'alpha failed' || fail 'the incident stays after its acknowledgement'
[ "$(mailed 'The incident is over' | wc -l)" = 1 ] || fail 'the all-clear was repeated'
expect_mails 4 failover
finish
