# shellcheck shell=sh
# PATH TEXT: installs a hotplug script, whole or not at all. Tests set UPDATE_ROOT.
set -eu
umask 022
file=${UPDATE_ROOT:-}$1
trap 'rm -f "$file.$$"' EXIT
mkdir -p "${file%/*}"
printf '%s\n' '#!/bin/bash' '# Written by xendeck.' "$2" >"$file.$$"
chmod 755 "$file.$$"
sync "$file.$$"
mv -f "$file.$$" "$file"
sync "${file%/*}"
"$file" check '' | grep -q BRIDGE.TAG
