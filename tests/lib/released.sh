# shellcheck shell=bash disable=SC2154
# For the checks of what a release has stored in the directory $release.

keeps_rows() { # NAME: the last output has these JSON rows; it may add keys
	python3 - "$release/$1.out" "$tmp/out" <<'END' || fail "the rows differ from $1.out"
import json, re, sys
def reworded(line):  # two steps are told in other words since 0.5.0
    return re.sub(r'"let (\w+) run"', r'"unpause \1"', line).replace('"look around"', '"run the preflight checks"')
old = [json.loads(reworded(line)) for line in open(sys.argv[1])]
new = [json.loads(line) for line in open(sys.argv[2])]
sys.exit(len(old) != len(new) or not all(any(o.items() <= n.items() for n in new) for o in old))
END
}
