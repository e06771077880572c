#!/bin/bash
# status does not say that alarms arrive while guard cannot send them.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh

tool sendmail "[ -e $tmp/relay ] || { echo no relay; exit 75; }; cat >>$tmp/mail"
configure 'actions = ( { type = "mail"; to = "ops"; } );' '{ at = "0 s"; what = "crash"; vm = "web"; }'
XENDECK_CLOCK+=' speed=8' guard_start
pause=1 until_true 240 prints '^problem +notify +guard reports' status || fail 'status hides the failed mail'
touch "$tmp/relay"
pause=1 until_true 240 prints '^ok +notify +alarms go to: ops' status || fail 'the problem stays'
deck 0 c config set action.1.warnings false
pause=1 until_true 240 prints '^hint +notify +only some alarms' status || fail 'status hides that warnings reach nobody'
guard_stop
exit $bad
