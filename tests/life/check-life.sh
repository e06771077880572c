#!/bin/bash
# A few short walks over the life of VMs: share/doc/internals/life-test.md.
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
need mountns pidns
seeds=1-3 steps=25
exhaustive || seeds=1 steps=10
exec python3 "$(dirname "$0")/walk.py" --seeds "${LIFE_SEED:-$seeds}" --steps "${LIFE_STEPS:-$steps}" --jobs 3
