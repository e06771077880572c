#!/bin/bash
# "Was it slow last night?" is answered by keys alone.
# tier: all
# shellcheck source=tests/tmux/lib.sh
. "$(dirname "$0")/lib.sh"
DEADLINE=90
export XENDECK_SIM_QUIET=1

press() { # REGEX KEY...: the screen then shows that
	keys "${@:2}"
	wait_for "$1"
}

start 80 24
run "TZ=UTC $xendeck --demo"
wait_for 'hosts 6/6'
press '^> +db1' Down Down Down Down
press 't Graphs' Enter
press 'VM db1, last day .* to ' t
press 'VM db1, last week .* to ' t
wait_for '^>CPU .*peak 100 % after ..-.. 02:30'
press 'last week .* to (.* )?0[3-5]:.0$' p
wait_for '02:35  db1: postgresql is critical'
wait_for '^>CPU .*peak 100 %'
press '^>CPU .*peak [0-7]?[0-9]\.[0-9] %' Left
wait_gone postgresql
press '^>Disk .*peak 180M/s' End p
for size in '60 15' '200 60' '80 24'; do
	resize "${size% *}" "${size#* }"
	wait_for "^.{$((${size% *} - 9))}..:..:..$" # the clock, drawn at the new edge
	wait_for '^>Disk .*peak 180M/s'
done
for period in month year hour day; do press "last $period .* to " t; done

# One column has both events, and one line is left to read them.
resize 70 15
press '─FM?─' ':stats wiki --since 300d' Enter
wait_for 'wiki moved from falke to habicht'
press 'wiki failed over from habicht to falke' e e
press 'wiki moved from falke to habicht' e
resize 80 24
press 'VM web4 .* to ' ':stats web4 --since 7d' Enter
press '^>CPU% +no data' Left
press 'guard' ':stats win-old' Enter
press 'berlin/vgs .*full in 28[89] days' q q S
press 'Pool adler/vgs, last month .* to ' t
quit_demo Q

run "clear; $xendeck --demo watch --quit-key q"
resize 132 43
wait_for 'CPU 1 h |1h ago'
wait_for 'Busiest VMs +[a-z]'
press ended:0 q
