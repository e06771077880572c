#!/bin/bash
# The two ends of a migration's tunnel through the console, on the source host.
set -u
# shellcheck source=tests/lib/scratch.sh
. "$(dirname "$0")/../lib/scratch.sh"
tmp=$(mktemp -d) || exit 1
trap 'rm -rf "$tmp"' EXIT
enter_scratch "$tmp/.top"
export GATE_ROOT=$tmp
tunnel=backends/replica/tunnel.sh
bad=0

fail() {
	echo "FAILED: $1"
	bad=1
}

echo memory | sh $tunnel both relay > "$tmp/relay" &
echo answer | sh $tunnel both admin > "$tmp/admin"
wait
[ "$(cat "$tmp/relay" "$tmp/admin")" = $'answer\nmemory' ] || fail 'the ends are not joined'

# Descriptor 7 reaches the end of its file only when every process of that end has gone.
mkfifo "$tmp/alive"
for end in relay admin; do
	sh $tunnel lone-$end $end 7> "$tmp/alive" &
	pid=$!
	exec 8< "$tmp/alive"
	for _ in {1..600}; do
		! grep -qs 'wait_for_partner\|fifo_open\|pipe_wait' /proc/$pid/wchan || break
		sleep 0.01
	done
	kill $pid
	timeout 60 cat <&8 || fail "the $end end leaves a process if the other one never comes"
	exec 8<&-
done
exit $bad
