#!/bin/bash
# The machine of a job dies while db is off for that job. Whoever comes next brings db
# back, on its old disks or its new ones, with that journal or without it.
export LOGINS=mock
uuids=yes
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# The job's Nth call of that tool holds, once it has had its effect.
hold_at() { # TOOL N
	rm -f "$tmp/calls" "$tmp/held"
	echo "$1 $2" >"$tmp/hold"
}
mkdir "$tmp/real"
for tool in lvrename lvcreate; do
	mv "$tmp/alpha/bin/$tool" "$tmp/real"
	install /dev/fd/0 "$tmp/alpha/bin/$tool" <<-END
		#!/bin/sh
		$tmp/real/$tool "\$@" || exit
		read -r tool n 2>/dev/null <$tmp/hold && [ \$tool = $tool ] || exit 0
		echo >>$tmp/calls
		[ "\$(wc -l <$tmp/calls)" = \$n ] || exit 0
		: >$tmp/held
		while [ -e $tmp/hold ]; do sleep 0.1; done
	END
done
start_job() { # ARGS...
	MACHINE=$tmp begin -c "$tmp/c.conf" "$@" --yes
	until_true 120 test -e "$tmp/held" || fail 'the job has not got that far'
}
signal_machine() { processes_with "MACHINE=$tmp" | xargs -r kill "-$1" 2>/dev/null || true; } # SIGNAL
kill_machine() {
	signal_machine STOP
	end_processes_with "MACHINE=$tmp"
	wait "$pid" 2>/dev/null
	pid=
	rm -f "$tmp/hold"
}
is_off() { [ -z "$(domains alpha)$(domains beta)" ]; }
is_up() { [ "$(domains alpha)$(domains beta)" = 'db -b----,' ]; }
is_back() { # STATE
	is_up || fail "db is not running: $(domains alpha)"
	same /dev/alpha/root "$tmp/was/$1/root"
	same /dev/alpha/data "$tmp/was/$1/data"
	until_true 20 eval '! debts >/dev/null' || fail "a debt is left: $(debts)"
}
write() { scribble /dev/alpha/root 0 8 && scribble /dev/alpha/data 0 8 && keep_state alpha "$1"; }

write point
deck 0 c snapshot db point --yes
write present

round='the job is alive, on another machine'
hold_at lvrename 3
start_job rollback db point --stop
{ debts alpha && debts beta; } >/dev/null || fail 'a host lacks the debt'
for command in 'start db' 'repair db --yes'; do
	# shellcheck disable=SC2086 # its words
	XDG_STATE_HOME=$tmp/other deck 4 c $command
	says err 'the job to .* is at work on db'
done

round='it dies between its renames, and its journal with it'
kill_machine
lose_journal
expire_debts
deck 4 c start db
says err 'has changed only some disks; run xendeck repair db'
deck 4 c rollback db point --yes
deck 6 c status
says out 'down, but should run: db'
says out 'xendeck repair db'
is_off || unsafe 'db runs on half of its disks'
deck 0 c repair db --yes
is_back present

round='it dies after its last rename, and a new guard comes'
hold_at lvrename 4
start_job rollback db point --stop
kill_machine
lose_journal
expire_debts
begin -c "$tmp/c.conf" guard
until_true 120 is_up
is_back point
kill "$pid"
ends 0

round='its journal has survived'
write present
hold_at lvrename 1
start_job rollback db point --stop
kill_machine
deck 6 c status
says out 'xendeck repair db'
deck 0 c repair db --yes
until_true 60 is_up
is_back present

round='it only slept, and another machine has paid its debt'
hold_at lvrename 1
start_job rollback db point --stop
signal_machine STOP
rm "$tmp/hold"
expire_debts
XDG_STATE_HOME=$tmp/other deck 0 c repair db --yes
XDG_STATE_HOME=$tmp/other deck 0 c stop db --yes
signal_machine CONT
wait "$pid" && unsafe 'the job has gone on'
pid=
is_off || fail 'db was started against the wish of its operator'
deck 0 c start db
is_back present
exhaustive || exit $bad

round='any acting command pays'
guest beta web
hold_at lvcreate 1
start_job backup create db --mode stop
kill_machine
lose_journal
expire_debts
deck 0 c start web
deck 0 c stop web --yes
until_true 60 is_up
is_back present

round='a read-only cluster is left alone'
hold_at lvrename 1
start_job rollback db point --stop
kill_machine
lose_journal
expire_debts
debts beta | xargs rm
debts | xargs sed -i 's/^\(debt.state.\)held/\1due/'
echo "clusters = ( { name = \"c\"; read_only = true; hosts = ( $(hosts alpha) ); },
    { name = \"d\"; hosts = ( $(hosts beta) ); } );" >"$tmp/two.conf"
deck 0 two start web
deck 0 two stop web --yes
expect 0 -c "$tmp/two.conf" history
lacks out 'recover db'
[ ! -e /dev/alpha/root ] || fail 'its disks were renamed'
deck 0 c repair db --yes
is_back present

round="the operator's stop waives the start"
hold_at lvcreate 1
start_job backup create db --mode stop
kill_machine
lose_journal
expire_debts
deck 0 c stop db --yes
! debts >/dev/null || fail 'the debt is left'
is_off || fail 'db was started'
exit $bad
