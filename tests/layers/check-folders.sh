#!/bin/bash
# A folder may call only the folders above it in share/doc/internals/architecture.md.
# tui/cli has the list of the nouns in tui/cmd, which call it and each other.
# The calls come from the symbols of the object files.
set -euo pipefail
cd "$(dirname "$0")/../.."
order=$(sed -nE 's,^\| `((core|backends|tui)/[a-zA-Z/]+)` .*,\1,p'  share/doc/internals/architecture.md)
sources=$(find core backends tui -name '*.[ch]')

diff <(sort <<< "$order") <(xargs dirname <<< "$sources" | sed 's,^tui/cmd/.*,tui/cmd/NOUN,' | sort -u) ||
    { echo "the folders in architecture.md (<) differ from the tree (>)"; exit 1; }

cd "${XENDECK_BUILD:?}"
symbols=$(sed -n '/^backends\/agent\//d; s/\.c$/.o/p' <<< "$sources" | xargs nm -AgP)

upward_calls() { # ORDER
	awk 'NR == FNR { rank[$1] = NR; next }
	    { folder = $1; sub(/\/[^\/]*$/, "", folder); sub(/^tui\/cmd\/.*/, "tui/cli", folder) }
	    $3 == "U" { caller[$1 " " $2] = folder; next }
	    { home[$2] = folder }
	    END {
		for (call in caller) {
			split(call, word)
			if (rank[home[word[2]]] > rank[caller[call]])
				print call, "is in the higher folder", home[word[2]]
		}
	    }' <(echo "$1") - <<< "$symbols"
}

[ -n "$(upward_calls "$(tac <<< "$order")")" ] ||
    { echo "the reversed order passes too: the check is broken"; exit 1; }
! upward_calls "$order" | grep .
