#!/bin/bash
# A few short walks over the life of VMs: share/doc/internals/life-test.md.
cd "$(dirname "$0")/../.." || exit 1
exec python3 tests/life/walk.py --seeds "${LIFE_SEED:-1-4}" --steps "${LIFE_STEPS:-30}" --jobs 4
