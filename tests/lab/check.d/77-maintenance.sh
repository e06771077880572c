# shellcheck shell=bash
# A host is emptied for its maintenance, kept empty, and gets back what it had; by
# verbs. And a plan that is paused in the full screen, and goes on later.

guests="check-live check-cold"

cleanup() { xendeck_done; }

half_way() { # one of two has gone from alpha to beta
	only_on beta alpha check-live && only_on alpha beta check-cold ||
		{ only_on alpha beta check-live && only_on beta alpha check-cold; }
}

xendeck_ready
live_and_cold

check "alpha is emptied" ends 0 'alpha is in maintenance since .*: new disks' \
	xd maintenance alpha on --reason 'new disks' --yes --cold
check "both run on beta only" only_on beta alpha $guests
check "the list has it" says '^alpha .*maintenance' xd list hosts
check "no plan goes there" ends 0 'nothing to do' xd balance --yes
check "it is in service again" ends 0 'alpha is in service' \
	xd maintenance alpha off --yes --cold
check "and has both back" only_on alpha beta $guests

screen_ready check-live
check "a plan to evacuate alpha" eval 'screen_keys Escape Escape :alpha Enter P Enter &&
	eventually 60 screen_says "alpha -> beta"'
check "it is begun" eval 'screen_keys Enter && eventually 180 screen_says "Type 2 to confirm" &&
	screen_keys 2 Enter && eventually 60 screen_says "1 job"'
check "paused half way" eval 'screen_keys J &&
	eventually 180 screen_says "check-cold: (shutdown on|left) alpha" &&
	screen_keys p && eventually 30 screen_says "paused +evacuate alpha"'
check "what has begun goes on" eventually 900 half_way
check "nothing else does" eval 'sleep 15; half_way && screen_says "0 in progress"'
check "it goes on" eval 'screen_keys p && eventually 900 only_on beta alpha $guests'
check "it says so" eventually 180 screen_says 'done +evacuate alpha'
