# shellcheck shell=sh
# Writes or removes the file of a debt: core/model/debt.h. Tests set COPIES_DIR.
#   create|update ID VERSION    unless it has a later version; update needs the file
#   take ID VERSION             only if it still has that version
#   remove ID VERSION
# The text comes on standard input. The exit codes are those of debtsteps.h.
how=$1 file=debt.$2.public version=$3
folder=${COPIES_DIR:-/var/lib/xendeck-copies}
text=$(cat) || exit 1
trap '' HUP PIPE TERM

if [ ! -d "$folder" ]; then
	[ -w "${folder%/*}" ] || exit 77
	mkdir -p "$folder" && chmod 755 "$folder" && sync "${folder%/*}" || exit 1
fi
[ -w "$folder" ] || exit 77
cd "$folder" && exec 8<. && flock -w 10 8 || exit 1

had=
if [ -e "$file" ]; then
	{ read -r _ && read -r _ _ had; } <"$file"
	case $had in '' | *[!0-9]*) had=0 ;; esac
fi
case $how in
remove) exec rm -f -- "$file" ;;
take) [ "$had" = "$version" ] || exit 3 ;;
create) [ "${had:-0}" -le "$version" ] || exit 3 ;;
*) [ -n "$had" ] && [ "$had" -le "$version" ] || exit 3 ;;
esac
umask 022
printf '%s\ndebt\twritten\t%s\n' "$text" "$(date +%s)" >".$file" &&
    sync ".$file" && mv -f -- ".$file" "$file" && sync . && exit 0
rm -f -- ".$file"
exit 1
