# shellcheck shell=sh
# The keeper of a run: starts the command, stores its output and records its exit
# status. It has a session of its own, so nothing of the connection reaches it.
#
# Arguments: RECORD BASE COMMAND... It inherits the record's lock as descriptor 8
# and the VM's lock as 9. The command gets neither: xl's monitor of a VM would
# hold them for as long as the VM runs.
D=$1 B=$2
shift 2
# Without SIGPIPE, not even the loss of store_output can end a migration.
trap '' HUP PIPE
cd / || exit
XENDECK_RUN=$D
export XENDECK_RUN

# The output goes through a pipe, because a file could fill /run. `out` gets its
# first 48 KiB as they arrive. dd writes each read at once and never reads ahead,
# but counts a short read as a block, so it runs again for what is left.
store_output() {
	blocks=768 bytes=0
	while [ $blocks -gt 0 ]; do
		report=$(dd bs=64 count=$blocks 2>&1 >>"$D/out") || break
		# After any warning: "FULL+SHORT records in", the same with
		# "out", and "N bytes ...".
		reads=${report%% records in*}
		[ $((${reads##*[!0-9+]})) = $blocks ] || return 0
		n=${report##*records out?}
		bytes=$((bytes + ${n%% *}))
		blocks=$((768 - (bytes + 63) / 64))
	done
	store_tail
}

# Of the rest, `out` gets the size and the end.
store_tail() {
	dd bs=65536 2>"$D/count" | tail -c 16064 >"$D/tail"
	while read -r n word _; do
		[ "$word" != bytes ] || [ "$n" -le 16064 ] ||
		    printf '\n[%s bytes left out]\n' $((n - 16064))
	done <"$D/count" >>"$D/out"
	cat "$D/tail" >>"$D/out"
	rm -f "$D/tail" "$D/count"
}

input=/dev/null
[ ! -e "$D/input" ] || input=$D/input
exec 5<"$input"
[ ! -e "$D/input" ] || rm -f "$D/input"
output=$D/out store=
if [ -p "$D/pipe" ]; then
	# A redirection of the function call would only move the locks to other numbers.
	(
		exec <"$D/pipe" 5<&- 8>&- 9>&-
		store_output
	) &
	output=$D/pipe store=$!
fi
(
	umask 022
	exec setsid "$@"
) <&5 >>"$output" 2>&1 5<&- 8>&- 9>&- &
child=$!
exec 5<&-
printf '%s\n' $child >"$D/pid"
wait $child
status=$?
# The number may soon be another process's, and `status` may take long. A bare
# `:` would end the shell if the file system is full.
{ :; } >"$D/pid"

# A daemon that the command left behind may hold the pipe for ever.
for n in ${store:+1 2 3 4 5 6 7 8 9}; do
	kill -0 "$store" 2>/dev/null || break
	sleep "0.0$n"
done
exec 9>&-
# The file system may be full. An empty `status` counts as none.
until printf '%s\n' $status >"$D/status"; do
	sleep 1
	[ -d "$D" ] || exit 0
done
exec 8>&-

# One run in ten removes the records that nobody asked for in a week, unless they
# only look old because the clock was set after the boot. It may be set at any
# time, so a few records stay whatever their age.
case $$ in *[!0]) exit 0 ;; esac
read -r n _ </proc/uptime
[ "${n%.*}" -gt 604800 ] || exit 0
set -- "$B"/*
[ $# -gt 100 ] || exit 0
find "$B" -mindepth 1 -maxdepth 1 -type d -name '[0-9a-z]*' -mtime +7 -exec \
    sh -c 'for d; do flock -n "$d/alive" rm -rf "$d"; done' xendeck-run {} +
