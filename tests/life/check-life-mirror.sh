#!/bin/bash
# Short walks with mirrored VMs: share/doc/internals/life-test.md.
# A start may choose either host, so take only seeds that leave it no choice.
# tier: all
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
need mountns pidns
exec python3 "$(dirname "$0")/walk.py" --mirror --seeds 1,3 --steps 8 --jobs 2
