# shellcheck shell=bash disable=SC2154
# For the checks of what a release has stored in the directory $release.

keeps_rows() { # NAME: the last output has these JSON rows; it may add keys
	python3 - "$release/$1.out" "$tmp/out" <<'END' || fail "the rows differ from $1.out"
import json, sys
old, new = ([json.loads(line) for line in open(name)] for name in sys.argv[1:])
sys.exit(len(old) != len(new) or not all(any(o.items() <= n.items() for n in new) for o in old))
END
}
