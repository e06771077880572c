#!/bin/bash
# Guard's backups yield to an operator, and that raises no alarm.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# While $tmp/stall exists, the next borg with that word in it keeps the lock and hangs.
install -D /dev/fd/0 "$tmp/bin/borg" <<END
#!/bin/bash
if [[ -e $tmp/stall && \$* = *\$(<$tmp/stall)* ]]; then
	set -- with-lock $tmp/store/c/db sh -c 'rm $tmp/stall; exec sleep 600'
fi
if [[ -e $tmp/hold && \$* = *\$(<$tmp/hold)* ]]; then # this one goes on later
	mv $tmp/hold $tmp/held
	while [ -e $tmp/held ]; do sleep 0.1; done
fi
exec $(command -v borg) "\$@"
END
PATH=$tmp/bin:$PATH

age_backups() { # HOURS
	python3 -IS -c 'import sqlite3, sys
with sqlite3.connect(sys.argv[1], timeout=20) as db:
    db.execute("UPDATE ready SET until_ms = until_ms - ? * 3600000 WHERE until_ms > 0"
               " AND alarm LIKE ?", (int(sys.argv[2]), "notice\tbackup%"))' \
	    "$XDG_STATE_HOME/xendeck/journal.db" "$1"
}
jobs_so_far() { "$build/xendeck" -c "$tmp/c.conf" history --routine --json 2>/dev/null; }
start_guard() {
	earlier=$(jobs_so_far | wc -l)
	setsid "$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/guard" 2>&1 &
	guard_pid=$!
}
stop_guard() {
	[ -z "${guard_pid:-}" ] || { kill "$guard_pid" && wait "$guard_pid"; }
	guard_pid=
}
# shellcheck disable=SC2317 # the exit trap calls it
at_end() {
	stop_guard
	unserve
}
# shellcheck disable=SC2317 # until_true calls it
has_ended() { # TITLE STATE, since guard's start
	jobs_so_far | tail -n +$((earlier + 1)) >"$tmp/jobs"
	grep -qE "\"title\": \"$1\", \"operator\": \"[^\"]*\", \"state\": \"$2\"" "$tmp/jobs"
}
await_job() { pause=0.5 until_true 600 has_ended "$@" || fail "\"$1\" has not ended as $2"; }
stall_guard() { # WORD
	echo "$1" >"$tmp/stall"
	start_guard
	until_true 600 test ! -e "$tmp/stall" || fail "guard ran no borg $1: $(<"$tmp/guard")"
}
has_no_alarm() {
	deck 0 c protection db
	lacks out 'failed|overdue|unknown'
}

configure 'backups = ( { match = "db"; at = "02:30"; hourly = true; verify_every = "0 s"; } );'
scribble /dev/alpha/root 0 512
deck 0 c backup create db
cp /dev/alpha/root "$tmp/good"

round='a restore interrupts an hourly backup'
scribble /dev/alpha/root 0 2
age_backups 2
stall_guard .xvda
echo 'extract*.manifest' >"$tmp/hold" # the reader outlasts the backup's cleanup
begin -c "$tmp/c.conf" backup restore db --as rescue --yes
await_job 'hourly backups' '(failed|cancelled)'
has_ended 'hourly backups' cancelled || fail 'the history calls it a failure'
says guard 'somebody is using the backups of db'
! grep -q 'could not unpause' "$tmp/guard" || unsafe 'the VM may be left frozen'
[[ $(volumes alpha) != *xdtmp* ]] || fail 'its snapshots are left'
until_true 600 test -e "$tmp/held" || fail 'no restore'
rm "$tmp/held"
ends 0
same /dev/alpha/rescue-xvda "$tmp/good"
stop_guard
age_backups 1
has_no_alarm

round='the next hour is no news'
start_guard
await_job 'hourly backups' 'done'
stop_guard
lacks guard backup
says jobs 'read the changed 1M of xvda'
deck 0 c history --json
[ "$(grep -c '"title": "hourly backups"' "$tmp/out")" = 1 ] || fail 'it lists more than the interruption'
deck 0 c backup extract db --disk xvda --to "$tmp/image"
same "$tmp/image" /dev/alpha/root
cp /dev/alpha/root "$tmp/good"

round="a restore takes the claim of a stopped VM's backup"
deck 0 c stop db --yes
scribble /dev/alpha/root 0 2
age_backups 25
stall_guard .xvda
deck 0 c backup restore db --yes
same /dev/alpha/root "$tmp/good"
has_no_alarm
stop_guard

exhaustive || exit "$bad"

round='so does a start'
age_backups 1
stall_guard .xvda
deck 0 c start db --yes
await_job 'scheduled backups' cancelled
has_no_alarm
stop_guard

configure 'backups = ( { match = "db"; every = "hourly"; verify_every = "0 s"; } );'
deck 0 c snapshot db before --yes
blocks=0
for command in 'reboot db' 'snapshot rollback db before --stop' 'stop db'; do
	round="$command meets a backup"
	age_backups 1
	scribble /dev/alpha/root $((blocks += 300)) 2
	echo .xvdb >"$tmp/hold"
	start_guard
	until_true 600 test -e "$tmp/held" || fail 'no backup'
	# shellcheck disable=SC2086 # its words
	deck 0 c $command --yes
	rm "$tmp/held"
	await_job 'scheduled backups' cancelled
	says guard 'restarted or moved'
	stop_guard
	deck 0 c protection db
	lacks out failed
done

deck 0 c start db --yes
for command in create 'prune --yes'; do
	round="backup $command goes ahead"
	age_backups 1
	scribble /dev/alpha/root $((blocks += 300)) 2
	stall_guard .xvda
	# shellcheck disable=SC2086 # its words
	deck 0 c backup $command db
	await_job 'scheduled backups' cancelled
	stop_guard
	has_no_alarm
done

round='a reader ends a pruning'
deck 0 c backup create db
deck 0 c backup extract db --disk xvda --to "$tmp/resumed"
same "$tmp/resumed" /dev/alpha/root
age_backups 1
rm "$XDG_STATE_HOME"/xendeck/backup-cache/c/db/pruned # or it would wait for six hours
stall_guard compact
deck 0 c backup extract db --disk xvda --to "$tmp/second"
await_job 'scheduled backups' 'done'
stop_guard
has_no_alarm

round='a full pool loses the bases'
echo 91 >"$tmp/alpha/used"
start_guard
await_job "remove the backups' snapshots from a full pool" 'done'
stop_guard
[[ $(volumes alpha) != *xdbase*..root* ]] || fail 'a base is left'

round='a short store is a warning, and gets no hourly backup'
configure 'backups = ( { match = "db"; at = "02:30"; hourly = true; } );'
echo 10 >"$tmp/alpha/used"
python3 -IS -c 'import sqlite3, sys
with sqlite3.connect(sys.argv[1]) as db:
    db.execute("UPDATE ready SET who = ? WHERE alarm LIKE ?", ("- 80 9999999 ample", "notice\tstore-room%"))' \
    "$XDG_STATE_HOME/xendeck/journal.db"
age_backups 2
start_guard
until_true 600 grep -q 'hourly backups have stopped' "$tmp/guard" || fail "guard says: $(<"$tmp/guard")"
stop_guard
! has_ended 'hourly backups' '[a-z]+' || fail 'it has got one'
deck 6 c alarms
says out 'hourly backups have stopped'
deck 0 c backup prune db --dry-run
lacks out hourly
says out '7 daily'
exit "$bad"
