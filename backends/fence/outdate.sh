# shellcheck shell=sh
# NAME...: outdates these DRBD resources, and prints the roles and disk states of each.
# The exit status of drbdadm proves nothing: it is 0 for a side that still counts as
# connected, and stays UpToDate. If the resource is down, drbdadm uses its metadata.
PATH=$PATH:/usr/sbin:/sbin

ask() { drbdadm "$1" "$name" </dev/null | sort -u | xargs; }

for name; do
	# Such a side may have the only copy of some writes.
	[ "$(ask dstate)" = UpToDate/Outdated ] || drbdadm outdate "$name" </dev/null >&2
	roles=$(ask role)
	printf '%s %s %s\n' "$name" "${roles:-Unconfigured}" "$(ask dstate)"
done
