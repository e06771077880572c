#!/bin/bash
# Each point of a VM's timeline comes back: share/doc/internals/life-test.md.
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
need mountns pidns
seeds=1-3 steps=20
exhaustive || seeds=1 steps=1
exec python3 "$(dirname "$0")/walk.py" --rewind --seeds "${LIFE_SEED:-$seeds}" --steps "${LIFE_STEPS:-$steps}" --jobs 3
