#!/bin/bash
# Files written by a released version open whole. Never regenerate the fixtures:
# a new release adds a directory. The *.out files are that release's own output.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/released.sh
. tests/lib/released.sh

keeps_lines() { # FILE: the last output has each of its lines
	! grep -vxFf "$tmp/out" "$1" || fail "these lines of $1 are missing"
}

for journal in tests/fixtures/released/*/journal.db; do
	release=${journal%/*}
	round=$release
	rm -rf "$tmp/state"
	mkdir -p "$tmp/state/xendeck"
	cp "$release/journal.db" "$tmp/state/xendeck/"
	cp "$release/xendeck.conf" "$tmp/old.conf"

	deck 0 old config check -v
	keeps_lines "$release/xendeck.conf"
	deck 0 old history --json
	keeps_rows history
	deck 0 old replay "$release/recording.jsonl" list
	sed -i -E 's/ +[^ ]+$//' "$tmp/out" # ADDRESS came later
	keeps_lines "$release/replay.out"

	# The journal accepts new records and keeps its maintenance mark.
	deck 0 old pause mail --yes
	deck 0 old maintenance cs3
	says out '^cs3 .* since 2026-12-25 01:23:42, by root'

	deck 0 old maintenance cs3 off --yes
	deck 0 old apply "$release/evacuate.plan" --dry-run
	in_order 'migrate db from cs1 to cs3' 'migrate web from cs1 to cs3'
done
exit $bad
