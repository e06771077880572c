# shellcheck shell=bash
# In checks, the demo always begins on Tuesday 2099-06-16 at 14:00 UTC. The date is in
# the future because the journal prunes by the real clock.
export XENDECK_DEMO_TIME=4085301600
# The configurations of one check share the default journal, even if they are simulated.
export XENDECK_SIM_SHARED=1
# Its guard starts no job while a check types.
export XENDECK_DEMO_GUARD=quiet
