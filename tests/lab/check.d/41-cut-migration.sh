# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: the source of a live migration loses its power, once during the copy
# of the memory, and once just after the handover. One failover brings the guest back.
guests=check-cut
cleanup() {
	kill -CONT "${verb:-}" 2>/dev/null || true
	lab down
	eventually 60 rm -rf "$tmp"
	lab up --fresh alpha beta
}

address=10.77.0.141 disk=/dev/vgs/check-cut

# SOURCE TARGET PHASE. At the handover, xendeck stands still, so that it cannot unpause the
# guest before the cut.
cut_migration() {
	xd_behind 'migrate check-cut .*\.\.\.' migrate check-cut --to "$2" --yes || return
	eventually 300 guest_runs "$2" check-cut--incoming || return
	if [ "$3" = handover ]; then
		kill -STOP "$verb"
		on "$2" 'timeout 600 sh -c "until xl domid check-cut; do :; done" >/dev/null 2>&1' || return
	fi
	lab power "$1" off
	kill -CONT "$verb"
}

fails_over() { ends 0 "$2" xd failover "$1" --confirm-down "$1" --yes; } # HOST REGEX
is_whole() { state_is "$1" check-cut '^[r-][b-]----' && not guest_runs "$1" check-cut--incoming; } # HOST

xendeck_ready
on alpha "lvcreate -qq -y -L 32M -n check-cut vgs && dd if=/dev/zero of=$disk bs=1M count=16 oflag=direct status=none"
on beta "lvchange -qq -ay $disk"
check "a PVH guest with a shared disk" definition check-cut --type pvh --memory 88 --tick 0 --ip $address \
    --extra "disk = [ '$disk,raw,xvda,rw' ]"
check "it starts" ends 0 'check-cut runs on alpha' xd start check-cut --on alpha --yes
echo 0 >"$tmp/seen-$address"
check "it writes" writer_resume alpha check-cut $address
written=$(eventually 120 seen)

cut_migration alpha beta copy
check "alpha loses power during the copy" state_is beta check-cut--incoming p
check "one failover removes the half, and starts the guest" fails_over alpha 'half-received domain is removed first'
check "it runs on beta" is_whole beta
check "with every record" has_records beta $disk "$written"
check "its migration has ended" eventually 60 not kill -0 "$verb"

lab up alpha
agent_to alpha
check "it counts in its memory" count_begin beta check-cut
before=$(count_of beta check-cut | cut -d ' ' -f 2)
cut_migration beta alpha handover
check "beta loses power just after the handover" state_is alpha check-cut p
check "one failover unpauses the guest" fails_over beta 'has arrived whole'
check "it runs on alpha" is_whole alpha
check "no count is lost" count_whole alpha check-cut "$before"
check "it is not locked" ends 0 . xd pause check-cut --yes
