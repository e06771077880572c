#!/bin/bash
# `make check` in a fresh copy of the tracked files, build included, and its five
# slowest tests.
set -eu
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
git ls-files -z | xargs -0 cp -a --parents -t "$work"

unset MAKEFLAGS
TIMEFORMAT="make check on $(nproc) cores: %0R s; CPU %0U + %0S s"
time make -C "$work" check >"$work/log" 2>&1 || { tail -n 30 "$work/log" && exit 1; }
grep '^ok ' "$work/log" | sort -rnk 2 | head -n 5
