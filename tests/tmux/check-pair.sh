#!/bin/bash
# A newcomer pulls the plug of the demo's pair, and status follows until it is whole again.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

enter() { keys -l "$1" && keys Enter; }
is_all_right() { [ "$(screen | grep -cE '^.ok ')" = 7 ]; }

DEADLINE=120
start 80 24
run "XENDECK_DEMO_GUARD= $xendeck --demo=pair"
wait_for 'hosts 2/2'
enter ':status'
until_true is_all_right || fail 'the pair is not all right'
exhaustive || exit 0

keys Escape
wait_gone 'RESULT'
keys p
wait_for 'mirrored, loses nothing'
keys Down Down p
wait_for 'Mirror +keep'
keys Escape
wait_for 'PROTECTED'
keys Escape
wait_gone 'PROTECTED'

enter ':adler'
wait_for '^>.*adler'
keys X Enter
enter ':status'
wait_for 'problem +hosts +powered off: adler'
wait_for 'ok +vms +4 running'
wait_for 'problem +protection'
wait_for 'Next, run :fence adler on'

wait_for_jobs
enter ':fence adler on --yes'
enter ':status'
until_true is_all_right || fail 'the pair does not heal'

# falke has the mirrored VM.
keys Escape
wait_gone 'RESULT'
enter ':falke'
wait_for '^>.*falke'
keys X Enter
enter ':status'
wait_for 'problem +hosts +powered off: falke'
wait_for 'ok +vms +4 running'
