# shellcheck shell=bash
# shellcheck source=tests/lib/clock.sh
. tests/lib/clock.sh
# The configurations of one check share the default journal, even if they are simulated.
export XENDECK_SIM_SHARED=1
# Its guard starts no job while a check types.
export XENDECK_DEMO_GUARD=quiet
