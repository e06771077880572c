# shellcheck shell=bash
# A live migration between hosts that do not let each other in, carried by the
# console, with a mark in the guest's memory.

guests=check-carry

cleanup() {
	on alpha '[ ! -e /root/.ssh/away ] || mv /root/.ssh/away /root/.ssh/id_ed25519'
	xendeck_done
}

xendeck_ready
check "a PVH guest" definition check-carry --type pvh --memory 80 --disk check-carry --tick 0
check "it starts" ends 0 'check-carry runs on alpha' xd start check-carry --on alpha --yes
check "it gets a mark in its memory" \
	console_says alpha check-carry 'echo here >/mark; cat /mark | sed s/^/mark-/' mark-here
check "alpha has no key any more" on alpha mv /root/.ssh/id_ed25519 /root/.ssh/away
check "by ssh it is refused, with the fix and the other way" \
	ends 4 'ssh-copy-id root@10.77.0.2.*--via-console' xd migrate check-carry --to beta --yes
check "through the console it goes" ends 0 'check-carry is no longer paused on beta' \
	xd migrate check-carry --to beta --via-console --yes
check "it is gone from alpha" not guest_runs alpha check-carry
check "it still has the mark" console_says beta check-carry 'sed s/^/mark-/ /mark' mark-here
