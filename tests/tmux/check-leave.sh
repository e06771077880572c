#!/bin/bash
# Leaving the console with jobs under way, on a dom0 of scripts: waiting for
# them, cancelling them, leaving them to the background; a terminal that goes
# away, a console that is killed. Nothing is done twice, and the next console
# knows what became of all of it.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck disable=SC2034,SC2154
tmp=$work
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
until_true() { # lib.sh's, without the seconds of dom0.sh's
	local end=$((SECONDS + DEADLINE))
	until "$@"; do
		[ $SECONDS -lt $end ] || return 1
		sleep "${pause:-0.1}"
	done
}
world h1
for vm in web1 web2 web3 web4 web5 web6; do guest h1 $vm; done
export HOME=$work FAKE=$work/h1 PATH=$work/h1/bin:$PATH
cat > "$work/conf" <<X
journal = "$work/journal.db";
clusters = ( { name = "c"; definitions = [ "$work/h1/etc" ];
  hosts = ( { name = "h1"; transport = "local"; observer = "shell";
    sudo = "no"; } ); } );
X

acted() { grep -q " $1\$" "$work/h1/acts"; }
reaches() { until_true acted "$1" || fail "h1 never comes to: $1"; }
once() {
	[ "$(count h1 "$1")" = 1 ] || fail "$1: $(count h1 "$1") times"
}
history_says() { # VM STATE
	"$xendeck" -c "$work/conf" history "$1" > "$work/history" 2>&1
	grep -q " $2 " "$work/history"
}
becomes() {
	pause=0.4 until_true history_says "$@" ||
	    fail "$1 is never $2: $(cat "$work/history")"
}
in_background() { pgrep -f -- "-c $work/conf carry-on" > "$work/pids"; }
none_left() { ! in_background; }

console() {
	run "$xendeck -c $work/conf"
	wait_for 'hosts 1/1 +VMs ./6'
}
# begin_start VM: wanted in the console, and held up on the host.
begin_start() {
	: > "$work/h1/hang.create"
	keys -l ":start $1"
	keys Enter
	reaches "begin create $1"
}
let_go() { rm "$work/h1"/hang.*; }
wipe() {
	keys -l clear
	keys Enter
	wait_gone 'ended:'
}

start 100 30
console

# --- Staying is what Enter alone does; waiting, which any key ends.
begin_start web1
keys q
wait_for 'In progress: start web1 on h1'
keys Enter
wait_gone 'cancel them'
keys q Down Enter
wait_for 'quitting after 1 job'
keys Down
wait_gone 'quitting after'
keys q Down Enter
wait_for 'quitting after'
let_go
wait_for 'xendeck: done: start web1 on h1'
wait_for 'ended:0'
once 'begin create web1'
in_background && fail 'something goes on'

# --- Cancelled: what has begun ends, what waits for a free place never begins.
wipe
console
begin_start web2
begin_start web3
keys -l ':start web4'
keys Enter
wait_for '3 jobs'
keys q Down Down Down Enter
wait_for 'quitting after 2 jobs'
let_go
wait_for 'ended:0'
shows 'xendeck: done: start web2 on h1' || fail 'web2 is not told of'
shows 'xendeck: cancelled: start web4 on h1' || fail 'web4 is not told of'
[ "$(count h1 'begin create web4')" = 0 ] || fail 'web4 was started'

# --- To the background; another console leaves its VM alone meanwhile.
wipe
console
begin_start web4
keys q Down Down Enter
wait_for 'xendeck: 1 job runs in the background'
wait_for 'ended:0'
until_true in_background || fail 'nothing goes on'
becomes web4 running
"$xendeck" -c "$work/conf" start web4 > "$work/second" 2>&1
[ $? = 4 ] || fail "a second start: $(cat "$work/second")"
let_go
becomes web4 'done'
once 'begin create web4'
# It would take over from who is killed next.
nobody_goes_on() { ! pgrep -f -- "$work/conf carry-on" > /dev/null; }
until_true nobody_goes_on || fail 'it stays in the background'

# --- Killed: the next console takes over.
wipe
console
begin_start web5
kill -9 "$(console_pid)"
wait_for 'ended:137'
wipe
console
wait_for '1 job'
let_go
becomes web5 'done'
once 'begin create web5'

# --- The terminal goes away.
begin_start web6
pid=$(console_pid)
tm new-window "bash --norc --noprofile"
tm kill-pane -t 0.0
until_true ended "$pid" || fail 'it stays without a terminal'
until_true in_background || fail 'nothing goes on without the terminal'
let_go
becomes web6 'done'
once 'begin create web6'

# Who went on in the background ends with the last of them.
until_true none_left || fail "it goes on for ever: $(cat "$work/pids")"
