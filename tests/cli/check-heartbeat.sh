#!/bin/bash
# The heartbeat pauses while mail keeps failing, even if that is only about a warning.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh

tool sendmail "[ -e $tmp/relay ] || exit 75; cat >>$tmp/mail"
tool flag "echo >>$tmp/runs; exit \$(cat $tmp/code)"
configure "actions = ( { type = \"mail\"; to = \"ops\"; } ); checks = ( $(plugin flag flag 'timeout = "1 h";') );
    heartbeat = \"http://127.0.0.1:$port/beat\"; heartbeat_every = \"2 s\";"
XENDECK_CLOCK+=' speed=8' guard_start --monitor-only
soon grep -q beat "$tmp/hooks"
soon prints '^ok +notify' status
flag_is 1
until_true 240 grep -q 'keeps failing' "$tmp/history" || fail 'guard does not notice'
: >"$tmp/hooks"
: >"$tmp/runs"
soon grep -qszP '\n{10}' "$tmp/runs"
[ "$(grep -c beat "$tmp/hooks")" -le 1 ] || fail 'it goes on' # one may have been under way
: >"$tmp/hooks"
touch "$tmp/relay"
until_true 240 grep -q beat "$tmp/hooks" || fail 'it does not resume'
guard_stop
! prints '^ok +notify' status || fail 'status counts a guard that has ended'
