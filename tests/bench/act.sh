#!/bin/bash
# What xendeck adds to plain `xl` on real Xen (tests/lab, which must be up: it is
# emulated, so only ratios mean anything): starting a PV guest, and migrating a
# PVH guest live.  In turn, xl and xendeck, the median of ROUNDS each.
#
#   xl       the command on its host, through a new ssh login
#   xendeck  the step of a verb: from its command's beginning to the hosts' word
#            that it is so; a migration's with the hand-over
#   verb     all of the verb: connecting, the first answer of every host, what it
#            asks them, the journal
#
# A run of xendeck's costs the host about ten small processes, beside the command
# and before it; a start is two runs, since a VM is made paused and let run when no
# host has it.  That is next to nothing where a process takes half a millisecond, and
# most of the difference on an emulated host: what one takes there is printed.
#
# act.sh BUILD; ROUNDS=3 MIGRATIONS=2 (0: none) OBSERVER=agent (or shell)
# shellcheck source=tests/bench/lab.sh
. "$(dirname "$0")/lab.sh"
rounds=${ROUNDS:-3}
migrations=${MIGRATIONS:-2}

drop() {
	for h in alpha beta; do
		$lab ssh $h "for g in bench-pv bench-pvh; do xl destroy \$g; done" \
			2>/dev/null || true
	done
}
cleanup() {
	drop
	for h in alpha beta; do $lab ssh $h 'rm -f /etc/xen/bench-pv*.cfg'; done
	rm -rf "$work"
}
trap cleanup EXIT

conf "${OBSERVER:-agent}" >"$work/conf"
# told NAME WORDS VERB...: NAME-verb, and NAME from the line with WORDS to the last
told() {
	local begin t name=$1 words=$2 last='' first=''
	begin=$(ms)
	shift 2
	while read -r t line; do
		case $line in *"$words"*) first=${first:-$t} ;; esac
		last=$t
	done < <(xd "$@" --yes 2>"$work/err" | while IFS= read -r line; do
		printf '%s %s\n' "$(ms)" "$line"
	done)
	[ -n "$first" ] || { cat "$work/err"; return 1; }
	echo $((first - begin)) >>"$work/$name-before"
	echo $((last - first)) >>"$work/$name"
	echo $(($(ms) - begin)) >>"$work/$name-verb"
}
compare() { # WHAT XL XENDECK
	awk -v what="$1" -v a="$(median "$2")" -v b="$(median "$3")" \
		-v c="$(median "$3-verb")" 'BEGIN {
		printf "%-24s xl %7.2f s  xendeck %7.2f s (x %.2f)  verb %7.2f s (x %.2f)\n",
			what, a / 1000, b / 1000, b / a, c / 1000, c / a }'
	echo "  of the verb, $(median "$3-before") ms pass before its first step"
}

drop
# Before that xendomains might start there what is to be started elsewhere.
for h in alpha beta; do
	until [ "$($lab ssh $h 'cut -d. -f1 /proc/uptime')" -gt 185 ]; do sleep 5; done
done
push_agents
for h in alpha beta; do
	$lab guest $h bench-pv --memory 80 --tick 0 --no-start
	$lab guest $h bench-pvh --type pvh --memory 80 --tick 0 --no-start
done
for ((i = 0; i < rounds; i++)); do
	timed start-xl $lab exec ssh -F tests/lab/run/ssh_config alpha xl create -q /etc/xen/bench-pv.cfg
	$lab ssh alpha xl destroy bench-pv
	told start 'start bench-pv ...' start bench-pv --on alpha
	$lab ssh alpha xl destroy bench-pv
done
compare "start (PV, $rounds)" start-xl start
# shellcheck disable=SC2016
$lab ssh alpha 'a=$(date +%s%3N); for i in 1 2 3 4 5 6 7 8 9 10; do /bin/true; done
	echo "a process takes $((($(date +%s%3N) - a) / 10)) ms there"'

[ "$migrations" -gt 0 ] || exit 0
$lab ssh alpha xl create -q /etc/xen/bench-pvh.cfg
for ((i = 0; i < migrations; i++)); do
	timed migrate-xl $lab exec ssh -F tests/lab/run/ssh_config alpha xl migrate bench-pvh beta
	told migrate 'migrate bench-pvh' migrate bench-pvh --to alpha
done
compare "live migration ($migrations)" migrate-xl migrate
