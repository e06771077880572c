#!/bin/bash
# ha enable goes on, though the hosts' reports go stale while its plan is read.
# tier: all
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

answer_slowly() {
	printf '%s\n' fence_mock alpha admin '' secret-alpha '' beta '' '' secret-beta
	until_true 300 grep -qs 'Type yes' "$tmp/out"
	sleep 12 # longer than the setting "stale"
	echo yes
}

answer_slowly | timeout 400 script -qec "$build/xendeck -c $tmp/c.conf ha enable" /dev/null >"$tmp/out" ||
    fail 'ha enable fails or hangs'
says c.conf '"hosts"'
