#!/bin/bash
# The sandbox holds the life test's invariants: share/doc/internals/life-test.md.
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
exhaustive || exec python3 "$(dirname "$0")/sandbox.py" 1 1 20
exec python3 "$(dirname "$0")/sandbox.py" 1 6 50
