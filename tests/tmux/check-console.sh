#!/bin/bash
# The console in a terminal: starts, answers keys, survives every size, goes to
# the background and back, and leaves the terminal as it was however it ends.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

start 80 24
modes before

# --- Starts, and keys do what they say.
run "$xendeck --demo"
wait_for 'hosts ([0-9]+)/\1 .*VMs [1-9]'
wait_for 'NAME.*STATE.*CPU.*MEMORY.*PROTECTED'
wait_for '\? Help'
shows 'ended:' && fail "the shell shows through"
keys '?'
wait_for 'all actions'
keys Escape
wait_for 'NAME.*STATE'
keys F1
wait_for 'all actions'
keys q
wait_for 'NAME.*STATE'
keys Down Enter
wait_for '^ Host '
keys q
wait_for 'NAME.*STATE'
keys F6
wait_for 'Sort by'
keys Escape
wait_gone 'Sort by'
keys Escape 4 # a digit is a tab, even after a spare Esc
wait_for 'TIME .*WHAT'
keys 1
keys / d n s
wait_for '^/dns'
wait_for 'dns1 '
wait_gone 'web1 '
keys Enter
wait_for 'filter: dns'
keys Escape
wait_for 'web1 '
keys L
wait_for 'TIME .*WHAT'
keys q

# --- Every size.
resize 60 15
wait_for 'NAME.*STATE.*CPU.*MEMORY.*PROTECTED'
shows 'vCPU' && fail "60 columns show too much"
resize 200 60
# WAITS takes the place of IF DOWN while the demo's noisy neighbour is at work.
wait_for 'NAME.*STATE.*(WAITS.*vCPU|vCPU.*IF DOWN).*MEM.*UPTIME'
keys C-e i
wait_for ' VM dns1'
wait_for 'Last events'
resize 10 3
wait_for '^[0-9]+/[0-9]+ up'
resize 1 1
until_true pane_is pane_width 1
console_runs || fail "1x1 ended it"
resize 80 24
wait_for 'NAME.*STATE.*CPU.*MEMORY.*PROTECTED'

# --- To the shell and back.
keys C-z
wait_for 'Stopped'
sane "^Z"
run fg
wait_for 'NAME.*STATE.*CPU'
keys '?'
wait_for 'all actions'
keys q
wait_for 'NAME.*STATE'

# --- Ends by key, and by each signal.
quit_demo q
sane "q"
for sig in TERM HUP INT QUIT SEGV ABRT; do
	run "(ulimit -c 0; exec $xendeck --demo) 2>$work/stderr"
	wait_for 'hosts ([0-9]+)/\1 '
	until_true console_runs || fail "not running before SIG$sig"
	kill -"$sig" "$(console_pid)"
	wait_for 'ended:[1-9]'
	sane "SIG$sig"
done

# --- What is not a terminal is told so.
run "$xendeck --demo | cat"
wait_for 'needs a terminal'
wait_for 'ended:0'
run "clear; TERM=no-such-terminal $xendeck --demo"
wait_for 'NAME.*STATE'
quit_demo q
sane "an unknown terminal"
run "clear; TERM=dumb $xendeck --demo"
wait_for 'TERM=xterm'
wait_for 'ended:[1-9]'
sane "a dumb terminal"

# --- Plain terminals.
run "LC_ALL=C TERM=vt100 $xendeck --demo"
wait_for '^[ >]+-[a-z]+ '
quit_demo q
sane "a vt100"

terminal_goes console_pid "$xendeck --demo" 'hosts ([0-9]+)/\1 '
echo "all well"
