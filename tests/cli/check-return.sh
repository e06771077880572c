#!/bin/bash
# The return test: a VM that xendeck stops comes back. Each command that stops a VM by itself runs
# once, which counts the calls that change something after the shutdown. Then each of those fails
# in turn. Afterwards the VM runs exactly once, or status names it with a command that starts it.
# STORIES names some of the stories below, and CALLS some numbers of calls.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

trip=$tmp/trip
mkdir -p "$trip/tools"
for tool in xl lvcreate lvremove lvrename lvconvert perl mv ln; do
	ln -s "$(readlink -e "$bin/$tool" || command -v $tool)" "$trip/tools/$tool"
	ln -sf "$PWD/tests/fixtures/old/tripwire" "$bin/$tool"
done
echo 1048576 >"$tmp/alpha/pool-kb"

clear_hosts() {
	local h
	for h in alpha beta; do
		stop_all $h
		rm -rf "/dev/${h:?}"/* "${tmp:?}/$h"/{etc/*,auto/*,auto.disabled,copies/*} "$tmp/$h"/{thick,origin,cow,open}.*
	done
	truncate -s 0 "$tmp"/*/acts
	rm -rf "$trip"/{calls,failing} "$XDG_STATE_HOME" "$tmp/store"
}

define() { # DISK: web runs on alpha, and starts there at boot
	guest alpha web
	printf '%s\n' "type = '${type:-pvh}'" "${1:+disk = [ \"$1,raw,xvda,rw\" ]}" >>"$tmp/alpha/etc/web.cfg"
	ln -s "$tmp/alpha/etc/web.cfg" "$tmp/alpha/auto"
	at alpha xl create etc/web.cfg
}

with_disk() { # LVCREATE-OPTION...
	at alpha "lvcreate -qq -y $*"
	write
	define /dev/alpha/web-disk
}
thick() { with_disk -L 4M -n web-disk alpha; }
thin() { with_disk -V 4M -n web-disk -T alpha/pool; }

write() { # every content that the disk has had is in $tmp/contents
	scribble /dev/alpha/web-disk 0 4
	cksum </dev/alpha/web-disk >>"$tmp/contents"
}

# Each story sets the hosts up, and names its command. With `returns`, no single fault may leave web off.
story_shared() { define '' && returns=yes command='move web --to beta'; }
story_disks() { thick && returns=yes command='move web --to beta --with-disks'; }
story_evacuation() { type=pv thin && returns=yes command='evacuate alpha --with-disks --cold'; }
story_pool() { thick && returns=yes command='move web --pool alpha/pool'; }
story_reboot() { thick && command='reboot web --cold'; }
story_backup() { thin && command='backup create web --mode stop'; }
story_replica() {
	thin && rm "$tmp/alpha/auto/web.cfg" && linked=
	deck 0 c replicate web --to beta --yes
	: >"$tmp/contents" && write
	returns=yes command='move web --to beta'
}
story_far_pool() { # a snapshot makes it a clone
	thin && deck 0 c snapshot web old --yes
	returns=yes command='move web --to beta --pool beta/pool'
}
story_rollback() {
	thin && deck 0 c snapshot web old --yes && write
	command='snapshot rollback web old --stop'
}
story_merge() {
	thick && deck 0 c snapshot web old --yes && write
	command='snapshot rollback web old --stop'
}
story_restore() {
	thin && deck 0 c backup create web --yes && write
	command='backup restore web --stop'
}

xd() { # ARGUMENT...: with any exit code
	name=$*
	timeout 120 "$build/xendeck" -c "$tmp/c.conf" "$@" >"$tmp/out" 2>"$tmp/err"
	[ $? != 124 ] || fail 'it does not end'
}

whereabouts() { echo "alpha:$(domains alpha) beta:$(domains beta)"; }
find_host() {
	case $(whereabouts) in
	'alpha:web -b----, beta:') host=alpha ;;
	'alpha: beta:web -b----,') host=beta ;;
	*web*web*) unsafe "two copies: $(whereabouts)" ;;
	*) return 1 ;;
	esac
}

follow_status() { # runs the command for the first problem of web
	local next
	deck 6 c status
	next=$(sed -n '/^problem *vms .*web/,/^[a-z]/s/^ *Next: xendeck //p' "$tmp/out" | head -n 1)
	[ -n "$next" ] || fail 'status has no command for web'
	# shellcheck disable=SC2086 # several words
	deck 0 c $next --yes
}

links() { find "$tmp"/{alpha,beta}/auto -xtype f | sed "s|$tmp/||; s|/.*||" | xargs; }

# A start that failed before the guest could run needs nobody. One that is paused does.
judge() {
	local disk
	if ! find_host; then
		[[ -z $returns || $(whereabouts) == *--p---* ]] || fail "web has not come back: $(whereabouts)"
		follow_status
		find_host || follow_status
		find_host || fail "web does not run: $(whereabouts)"
	fi
	disk=$(grep -o '/dev/[^,]*' "$tmp/$host/etc/web.cfg")
	[ -z "$disk" ] || grep -qx "$(cksum <"$disk")" "$tmp/contents" || unsafe "$disk has other data"
	[[ -z $linked || -n $(links) ]] || follow_status
	[ "$(links)" = "${linked:+$host}" ] || fail "web runs on $host, and has links on: $(links)"
	[[ $host = beta || -z $(ls "$tmp/beta/auto") ]] || fail 'a link is left on beta'
	xd status
	lacks out '^problem *vms'
}

play() { # STORY CALL: 0 for none
	round="$1, call $2" returns='' linked=yes
	clear_hosts
	: >"$tmp/contents"
	echo "$2 *" >"$trip/at"
	"story_$1" || fail 'cannot set the hosts up'
	# shellcheck disable=SC2086 # several words
	xd $command --yes
	cat "$tmp"/{out,err} >"$tmp/history"
	[ -e "$trip/calls" ] || fail 'web was not shut down'
	mv "$trip/calls" "$tmp/calls"
	[ "$2" = 0 ] || round+=" ($(sed -n "$2p" "$tmp/calls" | cut -c 1-100))"
	judge
}

if [ -z "${STORIES:-}" ]; then
	round='the disks have arrived, but the move has failed'
	clear_hosts
	echo '* beta lvrename *xdtmp*' >"$trip/at"
	story_disks
	was=$(stat -c %i /dev/alpha/web-disk "$tmp/alpha/etc/web.cfg")
	deck 1 c move web --to beta --with-disks --yes
	in_order 'Undoing the failed job' 'on alpha again.*purge web-undone' 'web runs on alpha'
	[ "$was" = "$(stat -c %i /dev/alpha/web-disk "$tmp/alpha/etc/web.cfg")" ] || fail 'these are not the old disk and file'
	rm "$trip/calls"
	linked=yes && judge
	deck 0 c purge web-undone --yes
	has_volumes beta '*'
fi

exhaustive || exit 0

is_over() { xd history --json && ! grep -qE '"state": "(left|running)"' "$tmp/out"; }

if [ -z "${STORIES:-}" ]; then
	round='it has run on its new disks while nobody attended the job'
	clear_hosts
	echo '* xl create *' >"$trip/at"
	story_disks
	begin -c "$tmp/c.conf" move web --to beta --with-disks --yes
	until_true 120 test -e "$trip/failing" || fail 'the start has not failed'
	kill -STOP "$pid"
	at beta 'TRIPPED=yes xl create etc/web.cfg' || fail 'cannot start web'
	scribble /dev/beta/web-disk 0 4
	was=$(cksum </dev/beta/web-disk)
	stop_all beta
	echo '* xl create *' >"$trip/at"
	python3 -IS -c 'import sqlite3, sys
with sqlite3.connect(sys.argv[1], timeout=60) as db:
    db.execute("UPDATE step SET began_ms = began_ms - 1800000 WHERE began_ms > 0")' "$XDG_STATE_HOME/xendeck/journal.db" ||
	    fail 'cannot date the job back'
	kill -KILL "$pid"
	ends 137
	xd carry-on
	pause=1 until_true 120 is_over || fail 'the job does not end'
	[ "$(cksum </dev/beta/web-disk)" = "$was" ] || unsafe 'web has lost its writes'
	rm "$trip/calls"
	returns='' linked=yes
	echo "$was" >"$tmp/contents"
	judge
fi

for story in ${STORIES:-$(compgen -A function story_ | cut -d _ -f 2-)}; do
	play "$story" 0
	for call in ${CALLS:-$(seq "$(wc -l <"$tmp/calls")")}; do
		play "$story" "$call"
		echo "$round: on $host"
	done
done
exit $bad
