# shellcheck shell=sh
# $1 is "disable" or "enable", $2 a file in a folder of xendomains. A disabled
# entry waits in FOLDER.disabled, where relative links still resolve. Doing it
# twice changes nothing.
set -eu
from=$2 to=${2%/*}.disabled/${2##*/}
[ "$1" = disable ] || from=$to to=$2
[ -e "$from" ] || [ -L "$from" ] || exit 0
mkdir -p -- "${to%/*}"
if [ -e "$to" ]; then
	# Keep both files; xendomains and xendeck skip hidden ones.
	mv -- "$to" "$(mktemp "${2%/*}.disabled/.${2##*/}.XXXXXX")"
fi
mv -- "$from" "$to"
sync "${from%/*}" "${to%/*}" || sync
