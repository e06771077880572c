#!/bin/bash
# A host dies while db moves from alpha to beta with its disks, and one failover follows.
# Each trial is PHASE-HOST, the host that dies, and has a pair of its own. With "-lost",
# the job and its journal die too, as they do on guard's host.
export LOGINS=mock
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
if [ $# = 0 ]; then
	trials=(copy-alpha-lost landed-beta start-beta)
	! exhaustive || trials+=(copy-alpha copy-beta landing-{alpha,alpha-lost,beta} warm-{alpha,beta})
	need mountns
	pids=()
	for trial in "${trials[@]}"; do
		"$0" "$trial" &
		pids+=($!)
	done
	for pid in "${pids[@]}"; do wait "$pid" || bad=1; done
	exit "${bad:-0}"
fi
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
IFS=- read -r phase victim lost <<<"$1"
round=$1
[ "$victim" = alpha ] && survivor=beta || survivor=alpha

# The move waits in beta's first rename: before it, or after it for the phase "landed".
hold_landing() {
	mv "$tmp"/{alpha/bin/,}lvrename
	install /dev/fd/0 "$tmp/alpha/bin/lvrename" <<-END
		#!/bin/sh
		[ "\$FAKE" = $tmp/beta ] && [ ! -e $tmp/held ] || exec $tmp/lvrename "\$@"
		[ $phase != landed ] || $tmp/lvrename "\$@"
		: >$tmp/held
		while [ ! -e $tmp/over ]; do sleep 0.1; done
		exec $tmp/lvrename "\$@"
	END
}

# shellcheck disable=SC2317 # until_true calls it
is_held() {
	case $phase in
	copy) [[ $(domains beta) == *--incoming* ]] ;;
	start) [ "$(count beta 'begin create')" != 0 ] ;;
	*) [ -e "$tmp/held" ] ;;
	esac
}
# shellcheck disable=SC2317 # until_true calls it
has_ended() { ! kill -0 "$pid" 2>/dev/null; }

scribble /dev/alpha/root 0 64
deck 0 c replicate db --to beta
keep_state alpha replica
scribble /dev/alpha/root 32 64
keep_state alpha all

case $phase in
copy) : >"$tmp/beta/hang.incoming" ;;
start) : >"$tmp/beta/hang.create" ;;
*) hold_landing ;;
esac
[[ $phase == @(warm|start) ]] && verb=move || verb=migrate
begin -c "$tmp/c.conf" $verb db --to beta --with-disks --yes
until_true 120 is_held || fail 'the move has not reached its phase'
if [ -n "$lost" ]; then
	mapfile -t ours < <(pgrep -f -- "-c $tmp/c.conf")
	kill -KILL "${ours[@]}"
	ends 137
	lose_journal
fi
cut_power "$victim"
: >"$tmp/over"

deck 0 c failover "$victim" --confirm-down "$victim" --yes
[ "$(domains $survivor)" = 'db -b----,' ] || fail "$survivor has: $(domains $survivor)"
# Only a source that dies during the copy takes the last writes with it.
if [ "$phase-$victim" = copy-alpha ]; then
	says out 'start db on beta: .*starts from its replica'
	says out '1 VM started'
	same /dev/beta/root "$tmp/was/replica/root"
else
	same "/dev/$survivor/root" "$tmp/was/all/root"
fi
[ ! -L "/dev/$survivor/root" ] || fail 'its disk is still a link to the replica'
# A move that lands by itself may outlast the failover, and has the VM's lock until it ends.
[ "$round" != landing-alpha ] || until_true 120 has_ended || fail 'the move does not end'
deck 0 c pause db --yes
deck 0 c unpause db --yes

# The host returns, and becomes the replica's host without a loss on the survivor.
rm -f "$tmp"/beta/hang.*
ln "$tmp/power" "$tmp/$victim/power"
scribble "/dev/$survivor/root" 8 8
keep_state "$survivor" later
"$build/xendeck" -c "$tmp/c.conf" repair db --yes >"$tmp/out" 2>"$tmp/err"
"$build/xendeck" -c "$tmp/c.conf" repair db --yes >>"$tmp/out" 2>>"$tmp/err"
[ "$(domains alpha)$(domains beta)" = 'db -b----,' ] || unsafe 'it does not run once'
same "/dev/$survivor/root" "$tmp/was/later/root"
deck 0 c replicate db --to "$victim" --yes
same "/dev/$victim/replica.db..root" "$tmp/was/later/root"
exit $bad
