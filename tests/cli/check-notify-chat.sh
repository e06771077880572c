#!/bin/bash
# Chat services show an alarm as it was written; notify list, test and remove.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh
tests/lib/chat.py "$tmp/chat-port" "$tmp/chat" &
chat=$!
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { monitor_done; kill "$chat"; }
soon test -s "$tmp/chat-port"
site=127.0.0.1:$(<"$tmp/chat-port")

paths=('services/T/B/x#slack' hooks/kkkkkkkkkkkkkkkkkkkkkkkkkk api/webhooks/1/x
    'workflows/1/triggers/manual/paths/invoke?sig=x' 'message?token=x' 'topic#ntfy' 'bot1:x/sendMessage?chat_id=2' 'T0KEN')
configure "checks = ( $(plugin app flag) ); heartbeat = \"http://127.0.0.1:$port/T0KEN\";
    actions = ( $(printf "{ type = \"webhook\"; url = \"http://$site/%s\"; }, " "${paths[@]}")
    { type = \"mail\"; to = \"ops\"; warnings = false; after = \"5 min\"; } );"

deck 0 c notify list
in_order "^action.1 +Slack +$site +all alarms" Mattermost Discord Teams Gotify ntfy Telegram '^action.8 +webhook' \
    'mail +ops +all alarms, no warnings, after 5 min' '^heartbeat'
lacks out T0KEN

round='a refusal has its reason, but not the token'
deck 1 c notify test
says out "^webhook for $site: failed: HTTP status 400: Cannot POST \.\.\.$"
counts 8 out 'test accepted' || fail 'not all others accept it'

round=remove
deck 1 c notify remove "$site" --yes
says err 'more than one'
deck 1 c notify remove action.10 --yes
says err 'no receiver'
deck 4 c notify remove action.8
for key in action.8 ops heartbeat; do
	deck 0 c notify remove $key --yes
	lacks out T0KEN
done
lacks c.conf 'T0KEN|ops'

deck 0 c notify test

round='an alarm'
# shellcheck disable=SC2016 # what the services could misread
text='*a* _b_ `c` [d](e) <!channel> @all &amp; "ä" \n'
printf '%s\n' "$text" >"$tmp/text"
: >"$tmp/chat"
flag_is 2
guard_start
soon counts 7 chat '^[a-z]+ \[alarm\] xendeck c: Act now: web.* / Next: '
[ "$(grep -cF -- "$text" "$tmp/chat")" = 7 ] || fail "the text was changed: $(<"$tmp/chat")"
exit $bad
