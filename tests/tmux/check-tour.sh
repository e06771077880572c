#!/bin/bash
# Each key of the tour works as soon as the tour names it.
# tier: all
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

DEADLINE=120
start 80 24
run "XENDECK_DEMO_GUARD= $xendeck --demo=pair"
wait_for 'HA armed'
wait_for 'select adler, press X, then Enter'
keys Down X Enter
wait_for 'press O to power adler on'
keys O
wait_for 'press y to confirm'
keys y
wait_for 'Fail back to adler: press O'
keys O
DEADLINE=20 wait_for '[12] steps?'
