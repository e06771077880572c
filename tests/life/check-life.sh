#!/bin/bash
# A few short walks over the life of VMs: share/doc/internals/life-test.md.
cd "$(dirname "$0")/../.." || exit 1
exec python3 tests/life/walk.py --seeds "${LIFE_SEED:-1-3}" --steps "${LIFE_STEPS:-25}" --jobs 3
