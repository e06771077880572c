#!/bin/bash
# The commands that touch a disk's data, on two thin disks with the same data, one of them
# 100 times as large, without and with 30 ms between all machines. A path that follows the
# empty space shows in the last column, and one that waits for each chunk in the round trips.
#
# The hosts are mocks behind a real sshd. With a delay, so is the store; otherwise it is a
# folder. CPU and bytes are those of all processes on all machines, and bytes count pipes too.
# MIB is the small disk's size and DATA_MIB its data, which are this machine's programs and
# documents. FACTORS='1 100', DELAYS='0 30' and PARTS choose what runs.
export XENDECK_BUILD=$1 LOGINS=real
# As process 1, this shell inherits the counters of detached steps.
[ $$ = 1 ] || exec unshare --pid --fork --mount-proc --kill-child "$0" "$@"
uuids=yes patience=3600
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
mib=${MIB:-256} data_mib=${DATA_MIB:-128} line='' direct=$port
declare -A small_ms

# shellcheck source=tests/bench/sparse.sh
. tests/bench/sparse.sh
mock ssh <<<"#!/bin/sh"$'\n'"exec /usr/bin/ssh -F $tmp/ssh_config \"\$@\""
install -D "$tmp"/{alpha,admin}/bin/ssh
PATH=$tmp/admin/bin:$PATH
touch "$tmp/measured"
echo $((mib << 20)) | tee "$tmp"/{alpha,beta}/pool-kb >/dev/null
echo "65536 $((mib << 30)) 1.00" | tee "$tmp"/{alpha,beta}/pool-figures >/dev/null
tar -c /usr/{bin,share/doc,include,lib} 2>/dev/null | head -c "${data_mib}M" >"$tmp/data"

set_delay() { # MS
	local h
	[ -z "$line" ] || kill "$line"
	rm -f "$tmp"/line.*
	: >"$tmp/line.trips"
	port=$direct line='' store=$tmp/store
	if [ "$1" != 0 ]; then
		python3 -IS tests/bench/delay.py "$direct" "$1" "$tmp" 2>/dev/null &
		line=$! store=ssh://beta$store
		until_true 120 test -s "$tmp/line.port" || fail 'no line'
		port=$(<"$tmp/line.port")
		sed "s/^/[127.0.0.1]:$port /" "$tmp/host.pub" >>"$tmp/known"
	fi
	for h in $thin_hosts; do
		printf '%s\n' "Host $h" 'HostName 127.0.0.1' "Port $port" "IdentityFile $tmp/$h/key" "UserKnownHostsFile $tmp/known"
	done >"$tmp/ssh_config"
}

settings() { # [MORE]
	configure "${1:-}"
	sed -i "s|migration = \"console\";||; s|\"$tmp/store\"|\"$store\"|" "$tmp/c.conf"
}

new_vm() { # FACTOR
	stop_all alpha
	rm -rf /dev/{alpha,beta}/* "$tmp"/{alpha,beta}/{etc,copies}/* "$tmp"/{store,state,.cache,.config}
	guest alpha db
	echo "disk = [ '/dev/alpha/root,raw,xvda,rw' ]" >>"$tmp/alpha/etc/db.cfg"
	cp "$tmp/data" /dev/alpha/root
	truncate -s $((mib * $1))M /dev/alpha/root
	settings
}

# Prints the wall clock and the CPU time in ms, the MiB read, and the round trips.
counters() {
	local files=() process
	for process in /proc/[0-9]*; do [ "$process" = "/proc/$line" ] || files+=("$process"/{stat,io}); done
	cat "${files[@]}" 2>/dev/null | awk -v now="$(date +%s%3N)" -v hz="$(getconf CLK_TCK)" -v trips="$(wc -l <"$tmp/line.trips")" '
	    $1 == "rchar:" { read += $2 }
	    sub(/.*\) /, "") { ticks += $12 + $13 + $14 + $15 }
	    END { printf "%s %d %d %d\n", now, ticks * 1000 / hz, read / 1048576, trips }'
}

measure() { # WHAT COMMAND...
	local before after ms
	read -ra before <<<"$(counters)"
	"${@:2}" || fail "$1"
	read -ra after <<<"$(counters)"
	ms=$((after[1] - before[1]))
	[ "$factor" != 1 ] || small_ms[$1]=$ms
	awk -v what="$1" -v wall=$((after[0] - before[0])) -v ms=$ms -v mib=$((after[2] - before[2])) \
	    -v trips=$((after[3] - before[3])) -v small="${small_ms[$1]:-$ms}" \
	    'BEGIN { printf "%-26s %6.1f %6.1f %8d %6d %6.2f\n", what, wall / 1000, ms / 1000, mib, trips, ms / small }'
}
run() { measure "$1" deck 0 c "${@:2}"; } # WHAT ARGUMENT...

change() { scribble /dev/alpha/root $((RANDOM % data_mib * 256)) 256; }
grow() { truncate -s +16M /dev/alpha/root && scribble /dev/alpha/root $(($(stat -c %s /dev/alpha/root) / 4096 - 256)) 256; }
has_data() { cmp -s -n "${data_mib}M" /dev/alpha/root "$1" || unsafe "$1 differs"; }

part_backup() { run 'first backup' backup create db; }
part_later() {
	change && run 'later backup' backup create db
	settings 'backups = ( { match = "db"; compare_every = "1 s"; } );'
	change && run 'backup with comparison' backup create db
	settings
}
part_verify() {
	local archive
	run 'verify' backup verify db
	[ "$factor" = 1 ] || return 0
	archive=$(borg list --short -a '*.xvda' --last 1 "$store/c/db")
	measure '  borg check --verify-data' borg check --verify-data "$store/c/db"
	measure '  borg extract' borg extract --dry-run "$store/c/db::$archive"
}
part_restore() {
	run 'restore' backup restore db --as copy --on alpha --full --yes
	has_data /dev/alpha/copy-xvda
}
part_extract() {
	run 'extract' backup extract db --to "$tmp/image"
	has_data "$tmp/image"
	rm -f "$tmp/image"
}
part_replica() { run 'first replica' replicate db --to beta --yes; }
part_rounds() {
	change && run 'later round' replicate db --to beta
	run 'round with comparison' replicate db --to beta --verify
}
part_growth() {
	grow
	run 'round after growth' replicate db --to beta
	run 'backup after growth' backup create db
	has_data /dev/beta/replica*root
}
part_copies() {
	run 'snapshot' snapshot db one --yes
	run 'clone' clone db twin --keep-identity --no-start --yes
	run 'template' template add gold --vm db --setup none --yes
}
part_move() {
	guest alpha mover
	echo "disk = [ '/dev/alpha/mover,raw,xvda,rw' ]" >>"$tmp/alpha/etc/mover.cfg"
	cp --sparse=always /dev/alpha/{root,mover}
	run 'move' move mover --to beta --with-disks --yes
	has_data /dev/beta/mover
}

for delay in ${DELAYS:-0 30}; do
	set_delay "$delay"
	for factor in ${FACTORS:-1 100}; do
		printf '\n%-26s %6s %6s %8s %6s %6s\n' "$((mib * factor)) MiB, $delay ms" 'wall s' 'CPU s' 'read MiB' trips '/small'
		new_vm "$factor"
		for part in ${PARTS:-backup later verify restore extract replica rounds growth move copies}; do "part_$part"; done
	done
done
exit $bad
