#!/bin/bash
# During a hold, guard's host freezes with its power on. Nothing may be fenced
# until ha resume; after that the VM must fail over. A hold succeeds only
# when the peer knows of it.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

signal_copies() { # SIGNAL
	# shellcheck disable=SC2046 # the children of guard that talk to beta
	must on alpha kill "-$1" $(on alpha ps -e -o ppid= -o args= | awk '$2 ~ /ssh$/ && /ha-node.*serve/ { print $1 }')
}

boot alpha beta
vm web alpha
enable_ha
must has_guard alpha

say 'the copy of the journal is stuck, so beta would still fence'
signal_copies STOP
deck ha hold >"$R/out" 2>&1 && unsafe 'the hold is said to work'
grep 'could not confirm the hold on beta' "$R/out" || fail "it says: $(cat "$R/out")"
signal_copies CONT
must wait_for 120 knows_hold beta

say 'the next command may pull a cable'
must deck ha resume
not knows_hold beta || fail 'beta still holds'
must deck ha hold
knows_hold beta || unsafe 'beta does not know of the hold'

cable down alpha
must freeze alpha
sleep 150 # more than twice the time of a failover
nobody_fenced || unsafe 'a host was fenced during the hold'
runs_only web alpha || fail 'web started during the hold'

must deck ha resume
wait_for 300 runs web beta || fail 'no failover'
! is_on alpha || fail 'alpha still has power'
finish
