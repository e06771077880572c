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
wait_for '1/4 Pull the plug'
wait_for 'HA armed'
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
wait_for 'p Protect '
keys Escape
wait_gone 'p Protect '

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
keys Escape
wait_for '4/4 Fail back'
keys O
wait_for '2 steps'
keys Enter
wait_for 'Type 2'
keys 2 Enter
wait_for 'done +fail back adler +2 of 2 VMs'
wait_for '^ Done'

# falke has the mirrored VM.
keys Escape
wait_gone '2 of 2 VMs'
enter ':falke'
wait_for '^>.*falke'
keys X Enter
enter ':status'
wait_for 'problem +hosts +powered off: falke'
wait_for 'ok +vms +4 running'
