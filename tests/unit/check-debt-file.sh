#!/bin/bash
# core/commands/debt.sh lets a debt's version only rise, so that one process decides.
set -u
# shellcheck source=tests/lib/scratch.sh
. "$(dirname "$0")/../lib/scratch.sh"
tmp=$(mktemp -d) || exit 1
trap 'rm -rf "$tmp"' EXIT
enter_scratch "$tmp/.top"
export COPIES_DIR=$tmp/copies
bad=0

try() { # HOW VERSION-ARGUMENT NEW-VERSION CODE VERSION-AFTERWARDS
	local code has
	printf 'debt\tformat\t1\ndebt\tversion\t%s\n' "$3" | sh core/commands/debt.sh "$1" job-1 "$2" 2>/dev/null
	code=$?
	has=$(sed -n 's/^debt.version.//p' "$COPIES_DIR/debt.job-1.public" 2>/dev/null)
	[ "$code ${has:-none}" = "$4 $5" ] || { echo "FAILED: $*: $code ${has:-none}"; bad=1; }
}

try update 1 1 3 none
try create 1 1 0 1
try update 2 2 0 2
try update 2 2 0 2
try take 1 1000000001 3 2 # its job has renewed it
try take 2 1000000002 0 1000000002
try update 3 3 3 1000000002 # that job is fenced
try create 3 3 3 1000000002

mkdir "$tmp/bin" && ln -s /bin/false "$tmp/bin/sync"
PATH=$tmp/bin:$PATH try update 2000000002 2000000002 1 1000000002
try remove 0 0 0 none
try update 3 3 3 none
[ -z "$(ls -A "$COPIES_DIR")" ] || { echo 'FAILED: a file is left'; bad=1; }
exit $bad
