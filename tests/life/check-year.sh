#!/bin/bash
# Guard and its mails through a year of decay: share/doc/internals/life-test.md.
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
need mountns pidns
seeds=3,7,26,59,100 steps=2
exhaustive || seeds=26 steps=1
exec python3 "$(dirname "$0")/walk.py" --year --seeds "${LIFE_SEED:-$seeds}" --steps "${LIFE_STEPS:-$steps}" --jobs 4
