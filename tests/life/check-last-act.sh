#!/bin/bash
# What protection promises holds after a disaster: share/doc/internals/life-test.md.
# tier: all
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
need mountns pidns
exec python3 "$(dirname "$0")/walk.py" --last-act --seeds 1 --steps 4
