# shellcheck shell=sh
# Cuts each guest's console log of over 1 MiB to its last 256 KiB. It does so in place,
# as xenconsoled keeps the file open and appends. The end waits in /run, so that this
# works on a full disk. Tests set UPDATE_ROOT.
end=$(mktemp "${UPDATE_ROOT:-}/run/xendeck-log.XXXXXX") || exit
trap 'rm -f "$end"' EXIT
find "${UPDATE_ROOT:-}/var/log/xen/console" -maxdepth 1 -type f -name 'guest-*.log' -size +1024k -exec sh -c \
    'tail -c 262144 "$1" >"$2" && touch -r "$1" "$2" && cat "$2" >"$1" && touch -r "$2" "$1"' sh {} "$end" \;
