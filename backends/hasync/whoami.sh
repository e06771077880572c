# shellcheck shell=sh
# On a host under ha enable, prints a digest that its cluster shares, the number of
# its hosts, and this host's name there. Elsewhere it prints nothing.
etc=${UPDATE_ROOT:-}/etc
grep -qsx '# Written by xendeck ha enable.' "$etc/corosync/corosync.conf" || exit 0
digest=$(sha256sum <"$etc/corosync/authkey") && name=$(cat "$etc/xendeck/ha/.host") || exit
printf '%.16s %s %s' "$digest" "$(grep -c 'nodeid:' "$etc/corosync/corosync.conf")" "$name"
