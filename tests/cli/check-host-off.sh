#!/bin/bash
# A host that is proven off is a state, and no command prints its connection
# error. A failover from the shell leaves its incident, without any guard.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# The examples of all commands that end by themselves and name no address or path.
# Those that set hosts up log in without the journal, and are left out.
# Those that would act get --dry-run.
examples() {
	local command flags
	"$build/xendeck" help --all | sed -nE 's/^  ([a-z][a-z-]*( [a-z-]+)?) .*/\1/p' |
	    grep -vE '^(console|edit|guard|record|rehearse|top|vnc|wall|watch|init|trust|host add|ha enable|fence add|notify|run|check add)' |
	    while read -r command; do
		# shellcheck disable=SC2086 # one or two words
		"$build/xendeck" $command --help >"$tmp/help"
		flags=$(sed -nE 's/^ +(--yes|--dry-run) .*/\1/p' "$tmp/help" | xargs)
		[[ $flags != --yes ]] || continue
		sed -n "/^Examples:/,/^$/s/^  xendeck \(.*\)/\1 $flags/p" "$tmp/help"
	done | grep -vE -e '@|://|[0-9]\.[0-9]+\.| /|-H |[|>]'
}

walk() { # ERROR RENAMES OPTIONS...
	local words off=0 noisy=
	while read -r name; do
		eval "words=($name)"
		timeout 120 "$build/xendeck" "${@:3}" "${words[@]}" >"$tmp/out" 2>&1 </dev/null
		[ $? -lt 124 ] || fail 'it hangs or crashes'
		! tr -s ' \n' ' ' <"$tmp/out" | grep -qE "$1" || noisy+="$name; "
		! grep -q ' is off' "$tmp/out" || off=$((off + 1))
	done < <(sed -E "$2" "$tmp/examples")
	[ -z "$noisy" ] || fail "these print the connection error: $noisy"
	[ $off -ge 10 ] || fail "only $off commands call the host off"
}

tells_loss() { # VM HOST
	says out "^$1 restarted on $2 at .*, and lost its writes after"
	lacks out 'No disk went back'
}

has_guard() {
	python3 -c 'import sqlite3, sys
rows = sqlite3.connect(sys.argv[1]).execute("SELECT alarm FROM ready").fetchall()
sys.exit(not any("guard" in row[0].split() for row in rows))' "$XDG_STATE_HOME/xendeck/journal.db" 2>/dev/null
}

! exhaustive || examples >"$tmp/examples"

round='the sandbox, after a fence'
box() { # CODE ARGS...; a command's idle time passes faster than the clock
	pass_demo_time 100
	expect "$1" --demo=sandbox "${@:2}"
}
box 0 outlook --if 'add aaa 128GiB 32'
says out '^db1 would start on falke from its replica'
box 0 fence adler off --yes
box 0 failover adler --yes
box 6 alarms --incidents
says out 'Its fence device has verified that it is off'
tells_loss db1 falke
tells_loss web1 falke
! exhaustive || walk 'No route|cannot connect' '' --demo=sandbox

round='mock hosts, with a new journal and a guard that has just died'
deck 0 c replicate db --to beta
stop_all alpha
without alpha
rm -r "$XDG_STATE_HOME"
deck 5 no-alpha list hosts
says out '^alpha +c +down'
says err 'refused'
begin -c "$tmp/no-alpha.conf" guard
pause=0.4 until_true 60 has_guard || fail 'guard is not in the journal'
{ kill -9 -- "-$pid"; ends 137; } 2>/dev/null
deck 0 no-alpha failover alpha --confirm-down alpha --yes
deck 6 no-alpha alarms --incidents
says out 'An operator has confirmed that it is off'
tells_loss db beta

round='the state, and what scripts rely on'
deck 5 no-alpha list hosts
says out '^alpha +c +off '
says err '^xendeck: alpha is off$'
deck 5 no-alpha list hosts --format csv
says out '^alpha,c,down'
deck 5 no-alpha list hosts --format json
says out '"alpha".*"state": "down.*"is_off": true'
says out '"beta".*"is_off": false'
deck 5 no-alpha info alpha
says out '^state +off$'
deck 5 no-alpha info alpha --json
says out '"state": "down", "is_off": true'
deck 6 no-alpha doctor
says out 'ssh: alpha is off'
exhaustive || exit 0

round='mock hosts, after a confirmation'
walk 'refused|cannot connect' 's/web[12]|db1|test-mail/db/g; s/adler/alpha/g
    s/falke|habicht/beta/g; s/berlin|\<lab\>/c/g' -c "$tmp/no-alpha.conf"
