#!/bin/bash
# What hourly backups cost, in starts of borg, CPU time and bytes. PARTS='day pair' chooses:
#
#	day   HOURS=24 hours of one VM in a host's store, with one expired backup in each. Its thin
#	      disk has MIB=100 of random data, of which 1 % changes each hour. Then it is idle.
#	pair  one hour under guard for VMS=30 VMs with disks of 1 MiB, in the stores of both hosts:
#	      once while they are idle, and once while they write. Then a rewind lists one of them.
#
# The hosts are mocks, their logins are pipes, and the clock is shifted. CPU time is that of all
# processes on all machines. "Indexes" are the files of a repository's index and of borg's
# cache that each start has rewritten. What is not measured uses the tests' preloaded borg.
# shellcheck disable=SC2317 # the parts are called by name
export XENDECK_BUILD=$1 LOGINS=mock
# As process 1, this shell inherits the counters of detached steps.
[ $$ = 1 ] || exec unshare --pid --fork --mount-proc --kill-child "$0" "$@"
uuids=yes patience=3600
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
store=/srv/xendeck-backups/store hours=${HOURS:-24} mib=${MIB:-100} vms=${VMS:-30} ahead=0

mount -t tmpfs none /srv
mkdir -p /srv/{alpha,beta}/c "$tmp"/{path,quick,.cache/borg}
cc -shared -fPIC -o "$tmp/clock.so" tests/fixtures/clock.c
cp tests/fixtures/quick/borg "$tmp/quick/cold"
cc -o "$tmp/quick/borg" tests/fixtures/quick/borg-client.c
tests/fixtures/quick/borg-server "$tmp/quick/socket" >/dev/null 2>&1 &

install /dev/fd/0 "$tmp/path/borg" <<END
#!/bin/sh
unset LD_PRELOAD
[ -e $tmp/starts ] || exec $tmp/quick/borg "\$@"
case " \$* " in *' serve '*) exec $(command -v borg) "\$@" ;; esac
echo >>$tmp/starts
[ -e $tmp/indexes ] || exec $(command -v borg) "\$@"
: >$tmp/began
$(command -v borg) "\$@"
status=\$?
find /srv $tmp/.cache/borg -type f -newer $tmp/began ! -path '*/data/*' -printf '%s\n' >>$tmp/indexes
exit \$status
END
# Each host has its own folder at the store's path.
install /dev/fd/0 "$tmp/rsh" <<END
#!/bin/sh
[ ! -e $tmp/restricted ] || case \$* in *' serve'*) ;; *) exit 0 ;; esac
host=\${1#root@}
shift
exec unshare --mount sh -c "mount --bind /srv/\$host $store && \$*"
END
mkdir -p $store
PATH=$tmp/path:$PATH
export BORG_RSH=$tmp/rsh BORG_RELOCATED_REPO_ACCESS_IS_OK=yes
TZ=LOCAL+$(date -u +%-H) # so it is just after midnight

protect() { # STORES [SETTINGS-OF-ON-BETA]
	configure "refresh = \"1 min\"; stale = \"5 min\"; stores = (
	    { name = \"on-alpha\"; location = \"ssh://root@alpha$store\"; },
	    { name = \"on-beta\"; location = \"ssh://root@beta$store\"; ${2:-} } );
	    backups = ( { match = \"*\"; every = \"daily\"; hourly = true; verify_every = \"0 s\"; stores = [ $1 ]; } );"
}

add_vm() { # NAME HOST MIB
	guest "$2" "$1"
	echo "disk = [ '/dev/$2/$1,raw,xvda,rw' ]" >>"$tmp/$2/etc/$1.cfg"
	echo "{ \"pdev_path\": \"/dev/$2/$1\", \"vdev\": \"xvda\", \"readwrite\": 1 }" >"$tmp/$2/disks.$1"
	scribble "/dev/$2/$1" 0 $(($3 * 256))
	runs "$2" "$1"
}

remove_vms() {
	stop_all alpha
	stop_all beta
	rm -rf /dev/{alpha,beta}/* "$tmp"/{alpha,beta}/etc/* /srv/{alpha,beta}/c/{*,.x*} "$XDG_STATE_HOME"
}

later() { LD_PRELOAD=$tmp/clock.so XENDECK_CLOCK+=" shift=$ahead" "$@"; }
next_hour() {
	ahead=$((ahead + 3600))
	later deck 0 c backup run
}

cpu_ms() {
	{ cat /proc/[0-9]*/stat 2>/dev/null || :; } | awk -v hz="$(getconf CLK_TCK)" '
	    sub(/.*\) /, "") { ticks += $12 + $13 + $14 + $15 }
	    END { printf "%d\n", ticks * 1000 / hz }'
}
begin_count() {
	: >"$tmp/starts"
	began_ms=$(cpu_ms)
}
end_count() { # sets starts and ms
	ms=$(($(cpu_ms) - began_ms)) starts=$(wc -l <"$tmp/starts")
	rm "$tmp/starts"
}
report() { # WHAT DIVIDEND DIVISOR [TARGET]
	awk -v what="$1" -v a="$2" -v b="$3" -v target="${4:+   (target: $4)}" \
	    'BEGIN { printf "%-62s %8.2f%s\n", what, a / b, target }'
}

part_day() {
	local hour peer_ms
	remove_vms
	add_vm db alpha "$mib"
	protect '"on-beta"' 'keep_last = 1; keep_hourly = 0; keep_daily = 0; keep_weekly = 0; keep_monthly = 0;'
	next_hour
	borg init -e none "ssh://root@beta$store/peer" 2>/dev/null
	borg create "ssh://root@beta$store/peer::0" - </dev/alpha/db
	begin_count
	for hour in 1 2; do
		head -c $((mib * 10240)) /dev/urandom |
		    borg create -C zstd,1 --chunker-params fixed,262144 "ssh://root@beta$store/peer::$hour" -
	done
	end_count
	peer_ms=$ms
	rm -r /srv/beta/peer

	: >"$tmp/indexes"
	begin_count
	for ((hour = 0; hour < hours; hour++)); do
		scribble /dev/alpha/db $((hour * mib * 256 / 100)) $((mib * 256 / 100))
		next_hour
		says out 'is stored'
	done
	end_count
	report 'an hour with 1 % changed: starts of borg' "$starts" "$hours" 4
	report '  CPU seconds' "$ms" $((hours * 1000))
	report '  times two plain borg create' "$ms" $((hours * peer_ms)) 1.5
	report '  KiB of indexes' "$(awk '{ n += $1 } END { print n }' "$tmp/indexes")" $((hours * 1024))
	rm "$tmp/indexes"

	next_hour # the first one without a write is stored
	begin_count
	next_hour
	end_count
	report 'an hour without a write: starts of borg' "$starts" 1 0
	report '  CPU seconds' "$ms" 1000
}

# Each backup ends by writing that file, and its pruning follows.
is_hour_over() {
	[ "$(find "$XDG_STATE_HOME" -name routine -newer "$tmp/began" 2>/dev/null | wc -l)" = $((2 * vms)) ] &&
	    ! pgrep -f 'xendeck.* task ' >/dev/null
}

guard_hour() {
	ahead=$((ahead + 3600))
	: >"$tmp/began"
	later begin -c "$tmp/c.conf" guard
	pause=3 until_true 3000 is_hour_over || fail 'the backups do not end'
	kill "$pid"
	ends 0
}

count_guard_hour() { # WHAT
	begin_count
	guard_hour
	end_count
	report "an hour of $vms VMs that $1: starts of borg" "$starts" 1
	report '  CPU seconds' "$ms" 1000
}

part_pair() {
	local i disk sides=(alpha beta)
	remove_vms
	for ((i = 1; i <= vms; i++)); do add_vm "vm$i" "${sides[i % 2]}" 1; done
	protect '"on-alpha", "on-beta"'
	guard_hour
	guard_hour
	count_guard_hour 'are idle'
	for disk in /dev/{alpha,beta}/vm*; do scribble "$disk" 0 3; done
	count_guard_hour write

	: >"$tmp/restricted"
	begin_count
	later deck 0 c rewind vm1
	end_count
	report 'rewind, behind two restricted logins: starts of borg' "$starts" 1 2
}

for part in ${PARTS:-day pair}; do "part_$part"; done
exit $bad
