# shellcheck shell=sh
# Removes from the CIB the nodes that have left the cluster.
# Pacemaker's controller may keep a removed node until it restarts, and write it
# into the CIB again when the membership changes. Guard could then wait for a
# fence that no device can do. ha_forget_node in ha.sh lists those nodes.
set -eu
PATH=$PATH:/usr/sbin:/sbin
removed=${UPDATE_ROOT:-}/etc/xendeck/ha/.removed

[ -e "$removed" ] || exit 0
known=$(cibadmin -Q -o nodes)
while read -r name; do
	printf '%s\n' "$known" | grep -qF " uname=\"$name\"" || continue
	# It may have been added again.
	listed=$(corosync-cmapctl nodelist.node. | sed -n 's/.*\.name (str) = //p')
	[ -n "$listed" ] || exit 1
	printf '%s\n' "$listed" | grep -qxF "$name" || crm_node --force --remove "$name"
done <"$removed"
