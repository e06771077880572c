#!/bin/bash
# The shell and the console make the same plans: see fronts.py.
# tier: all
# shellcheck source=tests/tmux/lib.sh
. "$(dirname "$0")/lib.sh"
export HOME=$work XENDECK_SIM_QUIET=1
start 82 300
python3 "$(dirname "$0")/fronts.py" "$xendeck" "$socket"
