# shellcheck shell=sh
# TOKEN PAUSE (LINK VOLUME)...: receives a guest whose disks still have their
# scratch names. Links stand in for the real ones until the guest has arrived.
PATH=$PATH:/usr/sbin:/sbin
export XENDECK_COPY="$1"
pause=$2
shift 2
while [ $# -gt 0 ]; do
	volume=$(readlink -e -- "$2") || { echo "xendeck: $2 has vanished on the target" >&2 && exit 1; }
	ln -sT -- "$volume" "$1" || exit 1
	shift 2
done
exec xl migrate-receive ${pause:+-p}
