#!/bin/bash
# With guard on the hosts, each of them tests a receiver and gets its password.
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"
# shellcheck source=tests/lib/smtp.sh
. tests/lib/smtp.sh
# shellcheck disable=SC2317 # the exit trap calls it
at_end() {
	kill "$smtpd"
	unserve
	for h in $thin_hosts; do power_off "$h"; done
}
ln -sf "$tmp/bin/curl" "$bin/curl"
greet

add_mail 0 first@example.net "$starttls"
trust_devices
enable_ha 0
same "$tmp/smtp-password" "$(settings beta mail-1.password)"

touch "$tmp/beta/firewall"
add_mail 1 second@example.net "$starttls"
grep -q 'beta: curl: \(7\)' -E "$tmp"/{out,err} || fail 'beta is not named'
! grep -q second@ "$(settings alpha)" || fail 'it was saved'
deck 1 c notify test
says out 'beta: curl: \(7\)'
rm "$tmp/beta/firewall"

start_guard alpha
add_mail 0 second@example.net "$starttls"
for h in alpha beta; do
	says curls "/$h .*second@"
	says inbox "^host: $h"
done
until_true 120 grep -q second@ "$(settings beta)" || fail 'beta lacks the receiver'
file=$(grep -oE 'mail-[0-9a-f]{8}.password' "$(settings beta)")
until_true 120 cmp -s "$tmp/smtp-password" "$(settings beta "$file")" || fail 'beta lacks the password'
! grep -rq s3cret "$tmp"/{curls,alpha/state,beta/state} || fail 'the password has leaked'
exhaustive || exit 0

round='status under HA'
pause=2 until_true 240 prints '^ok +ha +armed' status || fail 'HA is never armed'
in_order '^problem +protection .*db' '^ok +notify'
deck 0 c protect db --replica beta --yes
pause=2 until_true 240 "$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" || fail 'it never turns green'

round='ha enable has not come to its end'
mv "$(settings alpha .revision)" "$tmp/revision"
deck 6 c status
in_order '^problem +ha +an older xendeck' 'Next: xendeck ha enable' '^hint +ha +no PDU'
mv "$tmp/revision" "$(settings alpha .revision)"

round='a host is down'
power_off beta
deck 6 c status
says out '^problem +hosts .*beta'
add_mail 5 third@example.net "$starttls"
says err 'beta is unreachable.*--force'
add_mail 0 third@example.net "$starttls" --force
says inbox 'to third@'

round='guard has moved'
power_off alpha
power_on beta
: >"$tmp/inbox"
start_guard beta
until_true 240 grep -qE '^kind: (host-down|incident)' "$tmp/inbox" || fail 'beta reports nothing'
