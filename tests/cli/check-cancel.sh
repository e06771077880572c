#!/bin/bash
# job cancel ends the job of another process, and one that no process has.
# shellcheck disable=SC2317 # until_true and the exit trap call the functions
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# Each backup of a disk keeps the repository's lock, and hangs.
install -D /dev/fd/0 "$tmp/bin/borg" <<END
#!/bin/bash
[[ \$* != *create*.xvda* ]] || set -- with-lock $tmp/store/c/db sh -c 'echo \$\$ >$tmp/sender; exec sleep 600'
exec $(command -v borg) "\$@"
END
PATH=$tmp/bin:$PATH

start() { # ARGS...
	rm -f "$tmp/sender"
	setsid "$build/xendeck" -c "$tmp/c.conf" "$@" >"$tmp/owner" 2>&1 &
	pid=$!
}
await_sender() { until_true 120 test -s "$tmp/sender" || fail "no backup: $(<"$tmp/owner")"; }
has_ended() { ! ps -o stat= -p "$(<"$tmp/sender")" | grep -qv Z; }
is_clean() {
	until_true 30 has_ended || fail 'the backup still sends'
	has_volumes alpha 'data root'
	domains alpha | grep -q '^db -b' || unsafe 'db does not run'
}
set_goal() { # WORDS, or none
	python3 -IS -c 'import sqlite3, sys
with sqlite3.connect(sys.argv[1], timeout=20) as db:
    db.execute("UPDATE job SET goal = nullif(?, ?) WHERE ended_ms = 0", (sys.argv[2], ""))' \
	    "$XDG_STATE_HOME/xendeck/journal.db" "$1"
}

configure 'backups = ( { match = "db"; every = "1d"; } );'
scribble /dev/alpha/root 0 16

round="guard's backup"
start guard
await_sender
deck 2 c job cancel
key=$(grep -oE '^[0-9a-f]+-[0-9]+' "$tmp/err")
deck 4 c job cancel db
deck 4 c --read-only job cancel db --yes
deck 0 c job cancel db --dry-run
! has_ended || unsafe 'it has ended without consent'
SUDO_USER=alice deck 0 c job cancel db --yes
says err 'Guard postpones it until [0-9]{2}:[0-9]{2}\.'
says out 'cancelled by .*, and postponed for 8 h'
is_clean
until_true 30 grep -q 'is cancelling "scheduled backups"; guard postpones it until' "$tmp/owner" ||
    fail "guard's log lacks it"
kill "$pid"
ends 0
"$build/xendeck" -c "$tmp/c.conf" protection db >"$tmp/out" 2>&1
lacks out 'failed|under way'

round='a later job, whose xendeck is killed'
start backup create db
await_sender
deck 0 c job cancel "$key" --yes --format json
says out "^\{ \"job\": \"$key\".*\"state\": \"cancelled\""
set_goal 'down alpha'
deck 4 c job cancel db --yes
ask 4 yes -c "$tmp/c.conf" job cancel db --yes
says out 'Type failover to cancel it'
! has_ended || unsafe 'an old request or a wrong word has ended it'
set_goal ''
# shellcheck disable=SC2046 # its waiting process
kill -9 $(pgrep -P "$pid" -f carry-on) "$pid"
ends 137
deck 0 c job cancel db --yes
is_clean
deck 1 c job cancel db --yes
says err 'no job of db is running'

round='a job that ends during the question gets no request, and so no hold'
start backup create db
await_sender
key=$("$build/xendeck" -c "$tmp/c.conf" job cancel 2>&1 | grep -oE '^[0-9a-f]+-[0-9]+')
is_over() { ! "$build/xendeck" -c "$tmp/c.conf" job cancel db --dry-run &>/dev/null; }
: >"$tmp/out"
{
	until_true 60 grep -q 'Type yes' "$tmp/out"
	kill "$(<"$tmp/sender")"
	pause=1 until_true 60 is_over
	echo yes
} | script -qfc "$build/xendeck -c $tmp/c.conf job cancel db" /dev/null >>"$tmp/out"
says out 'the job has ended as failed'
ends 1
! grep -aqE "cancel[^ ]{1,8}$key" "$XDG_STATE_HOME"/xendeck/journal.db* || unsafe 'it was written'

exhaustive || exit "$bad"

round='a failover, by its word'
start backup create db
await_sender
set_goal 'down alpha'
ask 0 failover -c "$tmp/c.conf" job cancel db
ends 1
says owner 'is cancelling this job'
is_clean

round='a suspended process'
start backup create db
await_sender
kill -STOP "$pid"
deck 7 c job cancel db --yes
says err 'does not answer'
kill -CONT "$pid"
ends 1
is_clean

round='a step that cannot be interrupted'
touch "$tmp/alpha/hang.pause"
: >"$tmp/alpha/acts"
start pause db --yes
until_true 60 grep -qs 'begin pause' "$tmp/alpha/acts" || fail 'no pause'
(until_true 60 grep -q 'cannot be interrupted safely' "$tmp/err" && rm "$tmp/alpha/hang.pause") &
deck 1 c job cancel db --yes
says err 'the job has ended as done'
ends 0
exit "$bad"
