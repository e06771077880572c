# shellcheck shell=sh
# Lets Pacemaker act first: off|lost|confirm NODE COMMAND... The command then
# gives the result. "off" is an operator's order. "lost" is guard's, which spares a
# member, and whose command only verifies.
set -eu
PATH=$PATH:/usr/sbin:/sbin
op=$1 node=$2
shift 2

die() {
	printf '%s\n' "$1"
	exit 1
}

fence() { stonith_admin --fence="$node" --timeout=900; }
cut_directly() { # COMMAND...: see fence.sh for its status
	status=0
	answer=$("$@") || status=$?
	[ $status != 11 ] || die "$answer $node"
	printf '%s\n' "$answer" >&2
	return $status
}
# A mirror that stays frozen has its alarm, and must not hold up the other VMs.
thaw() { xendeck ha-node down "$node" >&2 || :; }

if ! systemctl -q is-active corosync; then
	[ "$op" != confirm ] || thaw
	exec "$@"
fi
members=$(timeout 60 crm_node -p) || die 'Pacemaker does not answer yet; see systemctl status pacemaker'
case "$op $members " in
off*" $node "*) exec "$@" ;; # Pacemaker's agent spares members
*" $node "*) die "Corosync still reaches $node, so it is not down. Switch it off first, or if it has a fence device, run xendeck failover $node" ;;
confirm*)
	thaw
	stonith_admin --confirm="$node"
	;;
off*)
	# The agent cannot tell a hung host from a dead switch, but an operator can.
	fence || { cut_directly "$@" && fence; } ||
		die "Pacemaker could not fence $node; see xendeck fence $node. Or make sure that it is off, then run xendeck failover $node --confirm-down $node"
	;;
*) fence || die "Pacemaker could not fence $node; see xendeck fence $node. If it hangs, run xendeck failover $node" ;;
esac
[ "$op" = confirm ] || thaw
# With quorum, Pacemaker fences every other absent node before it starts guard.
corosync-quorumtool -s >/dev/null || corosync-cmapctl -s quorum.cancel_wait_for_all u8 1
corosync-quorumtool -s >/dev/null || corosync-quorumtool -e "$(echo "$members" | wc -w)"
# The host is off by now, so one timeout on a busy dom0 must not fail the step.
if answer=$("$@"); then
	printf '%s\n' "$answer"
	exit
fi
exec "$@"
