# shellcheck shell=sh
# Lets Pacemaker act first: off|lost|confirm NODE COMMAND... The command then
# gives the result. "lost" is off for a node that is taken for dead.
set -eu
PATH=$PATH:/usr/sbin:/sbin
op=$1 node=$2
shift 2

die() {
	printf '%s\n' "$1"
	exit 1
}

systemctl -q is-active corosync || exec "$@"
members=$(timeout 60 crm_node -p) || die 'Pacemaker does not answer yet; see systemctl status pacemaker'
case "$op $members " in
off*" $node "*) exec "$@" ;; # Pacemaker's agent spares members
*" $node "*) die "Corosync still reaches $node, so it is not down" ;;
confirm*) stonith_admin --confirm="$node" ;;
*) stonith_admin --fence="$node" --timeout=900 || die "Pacemaker could not fence $node; see xendeck fence $node" ;;
esac
# With quorum, Pacemaker fences every other absent node before it starts guard.
corosync-quorumtool -s >/dev/null || corosync-cmapctl -s quorum.cancel_wait_for_all u8 1
corosync-quorumtool -s >/dev/null || corosync-quorumtool -e "$(echo "$members" | wc -w)"
exec "$@"
