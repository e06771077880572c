#!/bin/bash
# At a terminal, an action shows a line of progress for each VM, and its result.
# shellcheck source=tests/tmux/lib.sh
. "$(dirname "$0")/lib.sh"

echo 'simulator = { generate = { clusters = 1; hosts = 8; vms = 200; }; };' >"$work/many.conf"
history_has() { tm capture-pane -pJ -S - | grep -qE -- "$1"; }
export XENDECK_SIM_QUIET=1
XENDECK_CLOCK+=' speed=5'

start 60 24
tm send-keys "clear; $xendeck -c $work/many.conf reboot state:running --yes" Enter
wait_for '^[0-9]+ of [0-9]{3} VMs finished'
wait_for '^[^ ]+ +[^ ]{4,} +[0-9]+% '
tm send-keys C-c
wait_for 'ready\$'
history_has '^xendeck: cancelling' || fail 'the note is gone'
! history_has '[0-9]% |VMs finished' || fail 'progress is left on the screen'

tm send-keys "clear; $xendeck --demo=pair create -t debian12 web5 --ssh-key none" Enter
wait_for '^Created web5'
shows '^web5 runs on' || fail 'no result'
shows_not 'allocate|: done|[0-9]% ' || fail 'steps are on the screen'

# The reader of a pipe prints when it likes, so no line may be written over.
script -qec "$xendeck --demo=pair migrate db1 falke --yes | cat" /dev/null >"$work/out"
grep -q 'db1 runs on falke' "$work/out" || fail 'a pipe gets no result'
! grep -q $'\033' "$work/out" || fail 'the cursor moves beside a pipe'
exhaustive || exit 0

TERM=dumb script -qec "$xendeck --demo=pair migrate db1 falke --yes" /dev/null >"$work/out"
grep -qE '^db1 .* [0-9]+% ' "$work/out" || fail 'a dumb terminal gets no progress'
! grep -q $'\033' "$work/out" || fail 'a dumb terminal gets escape codes'
