#!/bin/bash
# A replica from before a restore or rollback is a gap, which guard closes at once.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

scribble /dev/alpha/root 3 20
keep_state alpha good
deck 0 c protect db --backup daily --replica beta --yes
deck 0 c snapshot db one --yes

for round in 'snapshot rollback db one' 'backup restore db'; do
	read -ra words <<<"$round"
	scribble /dev/alpha/root 300 20
	deck 0 c replicate db --yes
	deck 0 c "${words[@]}" --stop --yes
	deck 6 c status
	says out "would undo its ${words[1]}"
	says out 'xendeck replicate db'

	"$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/guard.log" 2>&1 &
	until_true 120 grep -qE 'Replicated db|to the replica of db' "$tmp/guard.log" || fail "no round follows: $(cat "$tmp/guard.log")"
	kill $!
	wait $!
	same "$tmp/was/good/root" /dev/beta/replica.db..root
	deck 0 c status
	lacks out undo
done
exit $bad
