# shellcheck shell=sh
# PATH KIB COMMAND...: runs a command that writes a guest's memory to PATH, its last
# word. It overwrites no file, and needs KIB free. The file holds the guest's secrets.
[ ! -e "$1" ] || { echo "$1 is there already" >&2; exit 1; }
file=$1 needed=$2
shift 2
# If df fails, so does xl, which gives the reason.
free=$(df -Pk "${file%/*}/" 2>/dev/null | awk 'NR == 2 { print $(NF - 2) }')
if [ "$free" -lt "$needed" ] 2>/dev/null; then
	echo "${file%/*}/ has $((free / 1024)) MiB free, and $((needed / 1024)) MiB are needed; free some space, or give another path" >&2
	exit 1
fi
umask 077
"$@" "$file" && exit
status=$?
# xl keeps the guest when it fails, and leaves a partial file. After a signal, that is unknown.
[ $status -ge 128 ] || rm -f -- "$file"
exit $status
