#!/bin/bash
# `make check` in a fresh copy of the tracked files, build included, beside a plain build
# of that copy. Then its five slowest tests.
set -eu
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
git ls-files -z | xargs -0 cp -a --parents -t "$work"
unset MAKEFLAGS

timed_make() { # ARGS...
	SECONDS=0
	make -C "$work" "$@" >"$work/log" 2>&1 || { tail -n 30 "$work/log" && exit 1; }
	seconds=$SECONDS
}

timed_make -j"$(nproc)"
plain=$seconds
timed_make check
awk -v check="$seconds" -v plain="$plain" \
    'BEGIN { printf "make check: %d s, %.1f times a plain build of %d s\n", check, check / plain, plain }'
grep ' passed, ' "$work/log"
grep '^ok ' "$work/log" | sort -rnk 2 | head -n 5
