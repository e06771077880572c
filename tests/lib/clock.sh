# shellcheck shell=bash
# The clock of the checks: CONTRIBUTING.md has the words of XENDECK_CLOCK. The last
# of a kind counts, so the defaults come first.

# The demo begins on Tuesday 2099-06-16 at 14:00 UTC. The date is in the future
# because the journal prunes by the real clock.
demo_s=4085301600
export XENDECK_CLOCK="stretch=5 demo=$demo_s ${XENDECK_CLOCK:-}"

# SECONDS: the next demo begins that much later.
pass_demo_time() { XENDECK_CLOCK+=" demo=$((demo_s += $1))"; }

# Prints the word that is in force, for a mock host.
stretch_word() { local rest=${XENDECK_CLOCK##*stretch=} && echo "stretch=${rest%% *}"; }
