#!/bin/bash
# The stories of the return test, tests/lib/return.sh, on hosts without HA.
# long
check=$(realpath "$0") outer_path=$PATH
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"
# shellcheck source=tests/lib/return.sh
. tests/lib/return.sh
echo 1048576 >"$tmp/alpha/pool-kb"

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
story_overwrite() { story_restore && command+=' --overwrite'; }
story_maintenance() { type=pv define '' && returns=yes command='maintenance alpha on --cold'; }
story_protect() { thick && rm "$tmp/alpha/auto/web.cfg" && linked='' returns=yes command='protect web --replica auto --move'; }

# --- update ---

updatable() {
	mkdir -p "$tmp"/alpha/root/{var/log,proc/sys/kernel/random}
	echo first >"$tmp/alpha/root/proc/sys/kernel/random/boot_id"
	install /dev/fd/0 "$tmp/reboot" <<-'END'
		#!/bin/sh
		cat /proc/sys/kernel/random/uuid >"$UPDATE_ROOT/proc/sys/kernel/random/boot_id"
	END
	ln -s "$tmp/reboot" "$bin" && ln -s /bin/true "$bin/sync" && ln -s /bin/true "$bin/upgrade" && wire reboot upgrade
	[ "$(at alpha command -v reboot)" = "$bin/reboot" ] || fail 'this machine would reboot'
	command="update alpha --run upgrade $*"
}
story_update() { thick && updatable --stuck shutdown; }
story_update_cold() { type=pv define '' && updatable --cold; }
story_update_save() { thick && at alpha 'mkdir -p root/var/lib/xen && mount -n --bind root/var/lib /var/lib' && updatable --stuck save; }

# --- guard ---

jobs_are_over() {
	python3 -IS -c 'import sqlite3, sys, time
ends = [end for end, in sqlite3.connect(sys.argv[1]).execute("SELECT ended_ms FROM job")]
sys.exit(not all(ends) or max(ends) / 1000 > time.time() - 2)' "$XDG_STATE_HOME/xendeck/journal.db"
}

by_guard() {
	command=guard code=0
	# shellcheck disable=SC2317 # play calls it
	act() {
		begin -c "$tmp/c.conf" guard
		pause=1 until_true 400 test -e "$trip/calls" || fail 'web is not shut down'
		pause=2 until_true 400 jobs_are_over || fail 'the job does not end'
		kill "$pid"
		ends 0
	}
}
story_guard_backup() {
	thin && configure 'backups = ( { match = "web"; every = "daily"; stop = true; } );' && by_guard
}

# --- Single faults ---

story_undone() { # the disks have arrived, but the move has failed
	echo '* beta lvrename *xdtmp*' >"$trip/at"
	thick
	was=$(stat -c %i /dev/alpha/web-disk "$tmp/alpha/etc/web.cfg")
	deck 1 c move web --to beta --with-disks --yes
	in_order 'Undoing the failed job' 'on alpha again.*purge web-undone' 'web runs on alpha'
	[ "$was" = "$(stat -c %i /dev/alpha/web-disk "$tmp/alpha/etc/web.cfg")" ] || fail 'these are not the old disk and file'
	rm "$trip/calls"
	returns=yes judge
	deck 0 c purge web-undone --yes
	has_volumes beta '*'
}

story_left_saved() { # the update fails before its next poll has seen web go, and cannot restore it
	story_update_save && command=
	echo '* xl restore *' >"$trip/at"
	configure 'refresh = "60 s"; stale = "300 s";'
	deck 1 c update alpha --stuck save --run false --yes
	deck 6 c status
	says out 'Next: xendeck restore web$'
	rm -f "$trip/calls"
	judge
}

story_bad_setting() {
	thick && echo 'pool = "Pool-node1"' >>"$tmp/alpha/etc/web.cfg"
	deck 4 c reboot web --cold --yes
	says err 'web would not start again: alpha has no CPU pool Pool-node1'
	lacks alpha/acts shutdown
}

freeze_at_start() { # the story's command stands still, and its start fails twice more
	echo '* xl create *' >"$trip/at"
	# shellcheck disable=SC2086 # several words
	begin -c "$tmp/c.conf" $command --yes
	until_true 400 test -e "$trip/failing" || fail 'the start has not failed'
	kill -STOP "$pid"
	echo "* $1 xl create *" >"$trip/at"
	command=
}

run_by_hand() { # HOST
	host=$1
	at "$1" 'TRIPPED=yes xl create etc/web.cfg' || fail 'cannot start web'
	scribble "$(disk_of_web)" 0 4
	cksum <"$(disk_of_web)" >"$tmp/contents"
	stop_all "$1"
	returns=
}

take_over() {
	kill -KILL "$pid"
	ends 137
	xd carry-on
	pause=1 until_true 400 jobs_are_over || fail 'the job does not end'
	rm "$trip/calls"
	judge
}

story_orphan_unused() { story_disks && freeze_at_start beta && take_over && has_guests alpha web; }
story_orphan_used() { story_disks && freeze_at_start beta && run_by_hand beta && take_over && has_guests beta web; }
story_orphan_replica() { story_replica && freeze_at_start beta && run_by_hand beta && take_over; }
story_orphan_renamed() { story_pool && freeze_at_start alpha && run_by_hand alpha && take_over; }
story_sleeper() {
	story_disks && freeze_at_start beta && run_by_hand beta
	sleep 12 # until the hosts' reports are stale
	kill -CONT "$pid"
	ends 1
	says err 'has changed since the move'
	has_volumes alpha 'deleted.web-moved.TIME..web-disk'
	rm "$trip/calls"
	judge
}
story_abandoned() { # nobody takes the job over
	story_reboot && freeze_at_start alpha
	kill -KILL "$(pgrep -P "$pid" -f carry-on)" "$pid"
	ends 137
	rm "$trip/calls"
	judge
	pause=1 until_true 400 nobody_carries_on || fail 'the job that the remedy took over does not end'
}

exhaustive || STORIES=undone
tell_all
