# shellcheck shell=sh
# Sets weight and cap with the scheduler of the domain's own CPU pool. The
# arguments are "-d DOMID" and the options; a query fails under another scheduler.
for scheduler in credit2 credit; do
	if xl "sched-$scheduler" "$1" "$2" >/dev/null 2>&1; then
		xl "sched-$scheduler" "$@"
		exit
	fi
done
echo "the scheduler of its CPU pool has no weight and no cap" >&2
exit 1
