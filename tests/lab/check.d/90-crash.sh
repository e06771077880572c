# shellcheck shell=bash
# What becomes of an action when somebody dies in the middle of it, on real Xen:
# the console is killed while a guest starts and while one migrates, and the next
# one sees to it; a host loses its power, which leaves the action unknown until the
# host is back and tells.

guests="check-crash check-power"

cleanup() {
	[ "$(lab power beta status)" = on ] || lab up beta || true
	xendeck_done
}

at_work() { on "$1" "pgrep -f '[x]l $2'"; }

# taken_over STATE: the newest job, by another one than who began it
taken_over() {
	local key
	key=$(xd history -n 1 --json | grep -o '"job": "[^"]*' | head -n 1 | cut -d'"' -f4)
	says "^state +$1, after its console exited" xd history --job "$key"
}

killed_verb() {
	xd_behind 'migrate check-crash .*\.\.\.' migrate check-crash --to beta --yes || return
	eventually 300 guest_runs beta check-crash--incoming && kill -9 "$verb" ||
		{ cat "$tmp/out"; return 1; }
	wait "$verb" || true
	eventually 60 says 'left +migrate check-crash' xd history
}

power_cut() {
	local rc=0
	xd_behind 'start check-power .*\.\.\.' start check-power --on beta --yes --timeout 90s || return
	eventually 180 at_work beta create && lab power beta off || rc=100
	wait "$verb" || rc=$((rc + $?))
	cat "$tmp/out"
	echo "exit code $rc"
	[ $rc = 7 ]
}

xendeck_ready
check "two PVH guests" eval 'lab guest alpha check-crash --type pvh --memory 80 --tick 0 --no-start &&
	lab guest beta check-power --type pvh --memory 80 --tick 0 --no-start'

screen_ready
check "a start is under way" eval 'screen_keys ":start check-crash" Enter &&
	eventually 180 at_work alpha create'
check "kill -9 of the console" screen_end KILL
check "the next one" screen_start
check "sees the guest run" eventually 300 row_says check-crash running
check "and notes the end" eventually 180 taken_over 'done'
check "kill -9 of it" screen_end KILL

check "it counts" count_begin alpha check-crash
before=$(count_of alpha check-crash | cut -d' ' -f2)
check "a migration loses its console" killed_verb
check "the next one" screen_start
check "ends it" eventually 900 taken_over 'done'
check "one guest runs, on beta" only_on beta alpha check-crash
check "no count is lost" count_whole beta check-crash "$before"

check "a start whose host loses power is unknown" power_cut
check "so says the host's row" eventually 120 screen_says 'beta +DOWN'
check "power on" lab up beta
check "the host tells that nothing runs" eventually 300 taken_over failed
check "it can be started" ends 0 'check-power runs on beta' xd start check-power --yes
