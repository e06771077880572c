# shellcheck shell=bash
# A terminal to test in: a tmux server of this check alone. Sourced; xendeck and
# work are for the check that does so.
# shellcheck disable=SC2034
#
# wait_for TEXT waits until the screen shows it, wait_gone until it does not:
# nothing here sleeps and hopes. DEADLINE is generous, since a loaded machine
# is no failure; on success nothing waits longer than it must.
set -u
DEADLINE=${DEADLINE:-30}
# shellcheck source=tests/lib/scratch.sh
. "$(dirname "${BASH_SOURCE[0]}")/../lib/scratch.sh"
work=$(mktemp -dt XXX) || exit 1 # short, as its paths must fit on the screen
socket=xendeck-check-$$-$RANDOM
xendeck=$(realpath "${XENDECK_BUILD:?}")/xendeck
export TERM=xterm-256color
export XDG_STATE_HOME=$work/state
unset TMUX NO_COLOR

tm() {
	tmux -L "$socket" -f /dev/null "$@"
}

cleanup() {
	tm kill-server 2>/dev/null
	until_true rm -rf "$work" # a detached storage listing may still write there
}
trap cleanup EXIT
enter_scratch "$work/.top"
# shellcheck source=tests/lib/need.sh
. tests/lib/need.sh
# shellcheck source=tests/lib/demo.sh
. tests/lib/demo.sh

fail() {
	echo "FAILED: $*"
	echo "--- the screen:"
	tm capture-pane -p 2>/dev/null
	exit 1
}
stop_at_errors

# start WIDTH HEIGHT: a shell without habits of its own.
start() {
	tm new-session -d -x "$1" -y "$2" \
	    "env PS1='ready\$ ' HISTFILE= bash --norc --noprofile" ||
	    fail "tmux does not start"
	tm set -g escape-time 0
	wait_for 'ready\$'
}

screen() {
	tm capture-pane -p
}

# until_true COMMAND...: repeats it until it succeeds.
until_true() {
	local end=$((SECONDS + DEADLINE))

	until "$@"; do
		[ $SECONDS -lt $end ] || return 1
		sleep "${pause:-0.1}"
	done
}

shows() {
	screen | grep -qE -- "$1"
}

shows_not() {
	! shows "$1"
}

wait_for() {
	until_true shows "$1" || fail "never shown: $1"
}

wait_gone() {
	until_true shows_not "$1" || fail "still shown: $1"
}

keys() {
	tm send-keys "$@"
}

# run COMMAND: types it and a mark that shows when it has ended.
run() {
	keys -l "$1; echo \"ended:\$?\""
	keys Enter
}

# A new alarm replaces whatever the message line shows. A check that reads that line
# sets XENDECK_SIM_QUIET, and waits here for the one warning that the demo has then.
wait_for_demo() { wait_for '1 WARNING +hosts 6/6'; }

quit_demo() { # KEY
	keys "$1"
	wait_for 'ended:0'
}

# A job shows its effect before it ends, and holds its locks until then.
wait_for_jobs() { wait_gone '^ xendeck .* [0-9]+ jobs?( |$)'; }

quit_after_jobs() { # KEY...
	keys "$@"
	wait_for 'ended:0|Jobs are in progress'
	shows 'ended:0' || keys Down Enter # wait for them
	wait_for 'ended:0'
}

pane_is() { # FORMAT VALUE
	[ "$(tm display-message -p "#{$1}")" = "$2" ]
}

terminal_is() { # WIDTH HEIGHT
	[ "$(stty -F "$(tm display-message -p '#{pane_tty}')" size)" = "$2 $1" ]
}

# tmux tells the pane of a new size a moment later, and keys would overtake that.
resize() {
	tm resize-window -x "$1" -y "$2"
	until_true terminal_is "$1" "$2" || fail "tmux does not resize"
}

# The process that runs in the pane besides its shell.
console_pid() {
	pgrep -P "$(tm display-message -p '#{pane_pid}')" -x xendeck
}

console_runs() {
	[ -n "$(console_pid)" ]
}

ended() {
	! kill -0 "$1" 2>/dev/null
}

# terminal_goes WHO COMMAND TEXT: when COMMAND shows TEXT its terminal goes away, and it
# ends by itself; WHO tells its pid. It is not asked about leaks: LeakSanitizer stops all
# threads, and the SIGCONT of a terminal that goes may undo that; then it waits for ever.
terminal_goes() {
	local pid
	run "ASAN_OPTIONS=detect_leaks=0:handle_sigill=2 $2"
	wait_for "$3"
	pid=$($1)
	tm kill-server
	until_true ended "$pid" && return
	cat "/proc/$pid/stat"
	kill -KILL "$pid"
	echo "FAILED: it survived its terminal"
	exit 1
}

# The terminal's modes as stty sees them, written by the shell in the pane.
modes() {
	keys -l "stty -a > $work/$1; echo modes-$1-done"
	keys Enter
	wait_for "^modes-$1-done"
}

as_before() {
	modes after
	cmp -s "$work/before" "$work/after"
}

# tmux tells the pane of a new size a moment later: stty may yet see the one before.
sane() { # what was done
	until_true pane_is alternate_on 0 ||
	    fail "after $1: still on the alternate screen"
	until_true pane_is cursor_flag 1 || fail "after $1: no cursor"
	keys -l "clear"
	keys Enter
	wait_gone 'ended:'
	until_true as_before ||
	    fail "after $1: modes differ: $(diff "$work/before" "$work/after")"
}
