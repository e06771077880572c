#!/bin/bash
# One file reads the clocks, and in a release no variable changes a limit.
set -euo pipefail
cd "$(dirname "$0")/../.."
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
fail() { echo "FAILED: $*" && exit 1; }

readers='time|clock|clock_gettime|gettimeofday|timespec_get|ftime|times|timerfd_create|timer_create'

# By the symbols, which no spelling hides. A machine without Xen has none of the agent.
found=$(find core backends tui -name '*.c' ! -path 'backends/agent/*' | sed 's/c$/o/' |
    (cd "${XENDECK_BUILD:?}" && xargs nm -AuP) | sed -nE "s/: (__)?($readers)(64)? U.*//p" | sort -u)
[ "$found" = backends/os/clock.o ] || fail "these read a clock: $found"
! grep -rnE "(^|[^.>_[:alnum:]])($readers)\(" backends/agent || fail 'the agent reads a clock'
! grep -rnE "\('now'|CURRENT_TIME|unixepoch\(\)" backends || fail 'SQL reads a clock'
found=$(grep -rlF '"XENDECK_CLOCK"' core backends tui)
[ "$found" = backends/os/clock.c ] || fail "these read XENDECK_CLOCK: $found"
! grep -rn 'getenv("XENDECK_' core backends tui | grep -vE '"XENDECK_(SIM|DEMO)_' || fail 'a release heeds a variable of the checks'

cat >"$tmp/main.c" <<'END'
#include <stdio.h>

#include "backends/os/clock.h"

int
main(void)
{
	printf("%d %d %d\n", (int)clock_limit(10), (int)clock_trial_ms(60000), clock_stores_reports());
}
END

# The limit, the trial and the reports, as the Makefile builds them with these settings.
# Those of the environment do not count.
build() { # NAME [SETTING...]
	local objects=("$tmp/$1"/backends/os/{clock,testenv}.o)
	env -u MAKEFLAGS SHARED=yes SANITIZE=yes make -s B="$tmp/$1" "${@:2}" "${objects[@]}" >/dev/null
	cc -I. -o "$tmp/$1/show" "$tmp/main.c" "${objects[@]}"
}
shows() { # NAME WORDS EXPECTED
	found=$(XENDECK_CLOCK=$2 "$tmp/$1/show")
	[ "$found" = "$3" ] || fail "with '$2', the $1 build has $found, not $3"
}

build release
shows release 'stretch=5 trial=0 reports=0' '10 60000 1'
build check SHARED=yes
shows check 'stretch=5 trial=0 reports=0' '50 0 0'
shows check 'stretch=5 reports=0 stretch=1 reports=1' '10 60000 1'
shows check 'stretch=0 trial=-1' '10 60000 1'
