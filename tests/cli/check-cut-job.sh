#!/bin/bash
# A host dies while a job has db shut down, and one failover follows. tests/deaths has
# every such moment; these few run the real steps. Each trial is JOB-HOST, the host that
# dies, and has a pair of its own.
export LOGINS=mock
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
if [ $# = 0 ]; then
	need mountns
	trials=(rollback-alpha)
	! exhaustive || trials+=(rollback-beta backup-alpha)
	for trial in "${trials[@]}"; do "$0" $trial || exit 1; done
	exit 0
fi
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
IFS=- read -r job victim <<<"$1"
round=$1

hold_second() { # TOOL: its second call on alpha waits, as db has two disks
	mv "$tmp"/{alpha/bin/,}"$1"
	install /dev/fd/0 "$tmp/alpha/bin/$1" <<-END
		#!/bin/sh
		if [ "\$FAKE" = $tmp/alpha ] && ! ls $tmp/alpha/doms | grep -q .; then
			[ ! -e $tmp/first ] || : >$tmp/held
			: >$tmp/first
		fi
		while [ -e $tmp/held ] && [ ! -e $tmp/over ]; do sleep 0.1; done
		exec $tmp/$1 "\$@"
	END
}

scribble /dev/alpha/root 0 64
keep_state alpha snapshot
deck 0 c snapshot db old --yes
scribble /dev/alpha/root 16 64
deck 0 c replicate db --to beta
keep_state alpha replica
scribble /dev/alpha/root 32 64

if [ "$job" = rollback ]; then
	hold_second lvrename
	begin -c "$tmp/c.conf" rollback db old --stop --yes
else
	hold_second lvcreate
	begin -c "$tmp/c.conf" backup create db --mode stop --yes
fi
until_true 120 test -e "$tmp/held" || fail 'the job has not reached its step'
cut_power "$victim"
: >"$tmp/over"

deck 0 c failover "$victim" --confirm-down "$victim" --yes
if [ "$victim" = beta ]; then
	wait "$pid" || fail 'the job has failed'
	pid=
	[ "$(domains alpha)" = 'db -b----,' ] || fail "alpha has: $(domains alpha)"
	same /dev/alpha/root "$tmp/was/snapshot/root"
	exit $bad
fi
wait "$pid" && fail 'the job has succeeded'
pid=
says out 'start db on beta: .*starts from its replica'
[ "$(domains beta)" = 'db -b----,' ] || fail "beta has: $(domains beta)"
same /dev/beta/root "$tmp/was/replica/root"
deck 0 c shutdown db --yes
deck 0 c start db --confirm-down db --yes

# The host returns, and gets the replica.
ln "$tmp/power" "$tmp/alpha/power"
scribble /dev/beta/root 8 8
keep_state beta later
deck 0 c volume repair --yes
deck 0 c replicate db --to alpha --yes
[ "$(domains alpha)$(domains beta)" = 'db -b----,' ] || unsafe 'it does not run once'
same /dev/beta/root "$tmp/was/later/root"
same /dev/alpha/replica.db..root "$tmp/was/later/root"
exit $bad
