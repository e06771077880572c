#!/bin/bash
# make screenshots draws well-formed pictures, and the same ones on every run.
set -eu
cd "$(dirname "$0")/../.."
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT

for run in first second; do
	OUT=$tmp/$run SIZES=80x24 THEMES=dark tests/screenshots/run "${XENDECK_BUILD:?}" console
done
diff -r "$tmp/first" "$tmp/second"
python3 - "$tmp/first/home-80x24-dark.svg" <<'END'
import sys
from xml.etree import ElementTree

words = list(ElementTree.parse(sys.argv[1]).getroot().itertext())
assert "OK" in words and "Pool" in words and words.count("yes") == 4, words
END
