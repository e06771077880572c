# shellcheck shell=bash disable=SC2034,SC2154
# The short check of every landing: xendeck starts a guest, shows its metrics from
# the agent, and migrates it live.
guests=check-short
cleanup() { xendeck_done; }

has_metrics() { # HOST
	says "\"name\": \"check-short\", \"host\": \"$1\", \"state\": \"running\", \"cpu_percent\": [0-9.]+, \"memory_kb\": [1-9][0-9]{4}," \
	    xd list --format json
}

xendeck_ready
check "a PVH guest" definition check-short --type pvh --memory 80 --tick 0
check "it starts" ends 0 'check-short runs on alpha' xd start check-short --on alpha --yes
check "the agent observes its host" says '^alpha +lab +live +agent/' xd list hosts
check "it has its CPU and memory figures" eventually 60 has_metrics alpha
check "it counts in its memory" count_begin alpha check-short
check "it migrates live" ends 0 'check-short is no longer paused on beta' \
    xd migrate check-short --to beta --yes
check "it runs there only" only_on beta alpha check-short
check "no count is lost" count_whole beta check-short 0
