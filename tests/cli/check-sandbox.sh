#!/bin/bash
# --demo=sandbox keeps each result for the next command, and no simulation uses
# the real journal.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

unset XENDECK_SIM_SHARED
folder=$XDG_STATE_HOME/xendeck/sandbox
box() { # CODE ARGS...; a command's idle time passes faster than the clock
	pass_demo_time 100
	expect "$1" --demo=sandbox "${@:2}"
}
shows() { # VM HOST [CODE]
	box "${3:-0}" list "name=$1"
	says out "^$1 +$2 +running"
}

without_times() { sed -E 's/[0-9]{8}T[0-9]{6}Z/ID/g; s/[0-9]+ s\b/TIME/g'; }

round="the README's commands, and the lines of output below them"
while read -r line; do
	if [[ $line == '$ xendeck --demo=sandbox '* ]]; then
		read -ra words <<<"${line%%#*}"
		XENDECK_CLOCK+=' speed=1' box 0 "${words[@]:3}" --yes
		lacks err '^xendeck: |[Ww]arning'
	else
		cat "$tmp"/{out,err} | without_times | grep -xF "$(without_times <<<"$line")" >/dev/null ||
		    fail "expected the line: $line"
	fi
done < <(sed -n '/^    \$ xendeck --demo=sandbox /,/^$/{/./p}' README)
shows web5 falke 5
shows db1 falke 5
shows web1 falke 5

round='the way back'
box 0 fence adler on --yes
box 1 failback adler --dry-run
says out 'to renew them, run xendeck replicate db1 --to adler$'
box 0 replicate db1 --to adler --yes
box 0 replicate web1 --yes
box 0 failback adler --yes
shows db1 adler
box 0 history
says out 'create web5'

round='a reset, and a world that cannot be read'
box 0 --reset
box 1 info web5
[ ! -e "$XDG_STATE_HOME/xendeck/journal.db" ] || fail 'it has used the real journal'

round='the fence has stored what ran on the other host'
box 0 fence falke off --yes
box 0 failover falke --yes
says out '^mail runs on adler'
says out 'falke: 6\.0G of 28G in use'
lacks err 'restore|unknown whether'
box 6 ha status
says out 'HA not armed: no other host can take over'
exhaustive || exit 0

for round in getting-started rewind; do
	box 0 --reset
	while read -ra words; do
		[[ ${words[*]} =~ ^(--reset|rewind\ web1)$ ]] || words+=(--yes)
		box 0 "${words[@]}"
	done < <(sed -n 's/^    xendeck --demo=sandbox //p' "share/doc/$round.md")
done

round='a world that is cut short'
box 0 --reset

box 0 stop db2 --yes
truncate -s -9 "$folder/world"
shows db2 falke
says err 'starts afresh'

round='backups, settings and moves'
box 0 backup create db2 --yes
box 0 backup restore db2 --as db3 --yes
says err 'Guard starts db3 at boot, if it was running before'
box 0 info db3
box 0 protect db1 --backup hourly --yes
says err 'guard runs only while the console is open'
box 0 config get backup.db1.every
says out '^1 h$'
box 3 config set host.berlin/third.address 127.0.0.1
says err 'keeps its two simulated hosts'
box 0 migrate web1 falke --yes
shows web1 falke

round='a second process only reads'
begin --demo=sandbox top -d 600
until_true 60 grep -q web1 "$tmp/out" || fail 'top does not begin'
shows web1 falke
box 4 stop web1 --yes
says err 'is using the sandbox'
box 4 --reset
{ kill -9 -- "-$pid"; ends 137; } 2>/dev/null
shows web1 falke

round='the other demos say that they forget, and use plain names'
ask 0 '' --demo=pair create -t debian12 web5 --yes
says out 'keeps no change.*--demo=sandbox'
says out 'Created web5'
lacks out xdtpl
ask 0 '' --demo=pair create -t debian12 web5 --yes --verbose
says out xdtpl
expect 0 --demo=pair stop web1 --yes
lacks err sandbox

round='each simulated configuration has its own journal'
echo 'simulator = { hosts = ( { name = "a"; } ); vms = ( { name = "v"; host = "a"; } ); };' |
    tee "$tmp/two.conf" >"$tmp/one.conf"
deck 0 one stop v --yes
deck 0 one history
says out 'shut.* v'
deck 0 two history
lacks out 'shut.* v'
[ ! -e "$XDG_STATE_HOME/xendeck/journal.db" ] || fail 'it has used the real journal'
