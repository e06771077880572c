#!/bin/bash
# How long the planner alone needs when a host dies, as clusters grow. balance.sh
# times a whole command.
#
# plan.sh BUILD
set -eu
cd "$(dirname "$0")/../.."
bench=$1/tests/bench/bench_plan

# part MODE TITLE ANSWER SIZE...; 10x200@97: its memory is 97 % full, else 90 %
part() {
	local mode=$1 size full ms answer
	printf '\n%-28s %10s   %s\n' "$2" ms "$3"
	shift 3
	for size; do
		full=90
		[[ $size != *@* ]] || full=${size#*@}
		read -r ms answer < <("$bench" "$mode" "${size%x*}" \
			"$(sed 's/.*x//; s/@.*//' <<<"$size")" "$full")
		printf '%-28s %10s   %s\n' "$size" "$ms" "$answer"
	done
}
part down 'a host dies' 'starts' 10x200 100x2000 1000x20000 1000x20000@97
part each 'what if, for each host' 'hosts whose death costs something' \
	10x200 100x2000 1000x20000 1000x20000@97
part two 'may any two die' 'answer' 16x250 32x500 64x1000 64x1000@95
