#!/bin/bash
# This build's console beside another build's, in turns; the median of RUNS.
#
#   load   CPU and key latency, with HOSTS hosts of 100 VMs each as in console.sh
#   start  the time to the first screen, with a year of history of VMS simulated VMs
#
# OTHER=DIR versus.sh BUILD; PARTS='load start' RUNS=3 SIZE=120x40 HOSTS=100
# SECONDS_EACH=10 KEYS=200 VMS=100
build=$1
other=$(realpath "${OTHER:?name the folder that has the other xendeck}")
[ -x "$other/xendeck" ] || { echo "versus: $other has no xendeck" >&2 && exit 2; }
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
runs=${RUNS:-3}
size=${SIZE:-120x40}

# Each side has a state folder of its own, $work/SIDE.
in_turns() { # RUNS OPTION-OF-BENCH_TERM...
	local side i
	rm -f "$work"/{build,other}.out
	for ((i = 0; i < $1; i++)); do
		for side in build other; do
			XDG_STATE_HOME=$work/$side "$term" --size "$size" "${@:2}" -- \
				"${!side}/xendeck" -c "$work/conf" >>"$work/$side.out"
		done
	done
}

median() { # SIDE FIGURE
	sed -n "s/^$2 //p" "$work/$1.out" | sort -n | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)] }'
}

report() { # FIGURE...
	local figure
	for figure; do
		echo "$figure $(median build "$figure") $(median other "$figure")" |
			awk '{ printf "%-22s %9s %9s %6s\n", $1, $2, $3, ($3 > 0 ? sprintf("%.2f", $2 / $3) : "-") }'
	done
}

load() {
	local hosts=${HOSTS:-100}
	start_sshd
	conf "$hosts" >"$work/conf"
	in_turns "$runs" --until "hosts $hosts/$hosts" --settle 5 --for "${SECONDS_EACH:-10}" --keys "${KEYS:-200}"
	report cpu_percent cpu_percent_with_keys key_but_esc_p50_ms key_but_esc_p99_ms keys_unanswered
}

start() {
	local vms=${VMS:-100} side i
	cat >"$work/conf" <<-END
		clusters = ( { name = "c"; hosts = ( $(seq -s, -f '{ name = "h%g"; transport = "sim"; }' 0 9) ); } );
		simulator = { hosts = ( $(seq -s, -f '{ name = "h%g"; memory = "512G"; cpus = 64; }' 0 9) );
		  vms = ( $(for ((i = 0; i < vms; i++)); do echo "{ name = \"vm$i\"; host = \"h$((i % 10))\"; }"; done | paste -sd,) ); };
	END
	"$build/tests/bench/bench_stats" "$work/history" "$vms" >/dev/null
	for side in build other; do
		install -D -m 600 "$work/history" "$work/$side/xendeck/journal.db-history"
		# It fails if that build does not find the history.
		XDG_STATE_HOME=$work/$side "${!side}/xendeck" -c "$work/conf" stats h0 --since 365d >/dev/null
	done
	in_turns $((5 * runs)) --until 'hosts 10/10'
	report start_ms
}

printf '%-22s %9s %9s %6s\n' "$size" this other ratio
for part in ${PARTS:-load start}; do
	rm -rf "$work"/{build,other}
	mkdir "$work"/{build,other}
	case $part in
	load) load ;;
	start) start ;;
	*) echo "versus: no part $part" >&2 && exit 2 ;;
	esac
done
