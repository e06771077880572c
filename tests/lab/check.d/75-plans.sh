# shellcheck shell=bash
# Plans on real Xen: a host with a PVH and a PV guest is evacuated, both come home,
# the load is evened out; by verbs, and by keys in the full screen. A plan that the
# world has left behind is refused.

guests="check-live check-cold"

cleanup() { xendeck_done; }

at_home() { # HOST, or '' for nowhere
	sed -i '/^vms =/d' "$conf"
	[ -z "$1" ] || echo "vms = ( { match = \"check-*\"; home = \"$1\"; } );" >>"$conf"
}

# P on a host, the goal that many lines down, and what its plan must say.
screen_plan() { # HOST DOWN REGEX
	local i
	screen_keys Escape Escape ":$1" Enter P Home
	for ((i = 0; i < $2; i++)); do screen_keys Down; done
	screen_keys Enter
	eventually 60 screen_says "$3"
}

xendeck_ready
live_and_cold
at_home alpha

check "a plan to evacuate alpha" ends 0 'move check-cold cold from alpha to beta' \
	xd plan evacuate alpha -o "$tmp/away.plan"
check "with a live migration" says 'migrate check-live from alpha to beta' cat "$tmp/away.plan"
check "it is carried out" ends 0 'check-live is no longer paused on beta' xd apply "$tmp/away.plan" --yes
check "both run on beta only" only_on beta alpha $guests
check "once more it is refused" ends 4 'was on alpha when the plan was made, and is on beta now' \
	xd apply "$tmp/away.plan" --yes

screen_ready check-live
check "P brings home what belongs on alpha" screen_plan alpha 1 'migrate +check-live +beta -> alpha'
check "it is agreed to" eval 'screen_keys Enter && eventually 180 screen_says "Type 2 to confirm" &&
	screen_keys 2 Enter'
check "both are home" eventually 900 only_on alpha beta $guests
check "it says so" eventually 180 screen_says 'fail back alpha: 1 VM migrated and 1 restarted'

at_home ''
check "one of two is moved to even out the hosts" ends 0 'migrate check-live from alpha to beta' \
	xd balance --yes
check "nobody was interrupted for it" eval 'only_on beta alpha check-live && only_on alpha beta check-cold'
check "then there is nothing to even out" ends 0 'nothing to do' xd balance --yes
