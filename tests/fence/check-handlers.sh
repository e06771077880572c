#!/bin/bash
# The scripts that DRBD's handlers run, with tools that only answer and take notes.
set -u
# shellcheck source=tests/lib/scratch.sh
. "$(dirname "$0")/../lib/scratch.sh"
tmp=$(mktemp -d) || exit 1
trap 'rm -rf "$tmp"' EXIT
enter_scratch "$tmp/.top"

export PATH=$tmp/bin:$PATH ORDERS=$tmp/orders DRBD_RESOURCE=db
tool() { printf '#!/bin/sh\n%s\n' "$2" | install -D /dev/fd/0 "$tmp/bin/$1"; } # NAME SCRIPT
# shellcheck disable=SC2016
{
	tool xendeck 'exit $STATUS'
	tool dmesg 'echo "$LOG"'
	tool drbdadm 'case $1 in dstate) echo "$DSTATE" ;; role) echo Secondary/Unknown ;; *) echo "$1" >>"$ORDERS" ;; esac'
}
tool sleep :
tool logger :

# Prints its orders to drbdadm. The pipe stays open until its children have ended.
orders_of() { # SCRIPT ARGUMENT...
	: >"$ORDERS"
	sh "backends/fence/$1" "${@:2}" 3>&1 | cat >"$tmp/out"
	xargs <"$ORDERS"
}

expect() { # WHAT EXPECTED ACTUAL
	[ "$2" = "$3" ] && return
	echo "UNSAFE: $1 gives '$3' instead of '$2'"
	exit 1
}

# DRBD takes 3, 4, 5 and 7 for proof, and these are also exit codes of xendeck's errors.
for row in 0:1 3:1 4:1 5:1 7:1 105:1 127:1 101:1 103:3 104:4 106:6 107:7; do
	STATUS=${row%:*} sh backends/fence/fence_peer.sh
	expect "the status ${row%:*}" "${row#*:}" $?
done

export DSTATE=UpToDate/Outdated
expect 'a side that has written alone' '' "$(orders_of outdate.sh db)"
DSTATE=UpToDate/DUnknown
expect 'a current side' outdate "$(orders_of outdate.sh db)"
expect 'an outdate that does nothing' 'db Secondary/Unknown UpToDate/DUnknown' "$(cat "$tmp/out")"

by_link='[ 11.5] drbd db: peer( Secondary -> Unknown ) conn( Connected -> NetworkFailure ) susp( 0 -> 1 )'
by_disk='[ 12.5] drbd db: susp( 0 -> 1 )'
fails='disconnect resume-io connect'
no_data() { DSTATE=$1 LOG=$2 orders_of no_data.sh; } # DSTATE LOG
expect 'no answer of DRBD' '' "$(no_data '' "$by_disk")"
expect 'a peer with data' '' "$(no_data Diskless/UpToDate "$by_disk")"
expect 'a lost link' '' "$(no_data Diskless/DUnknown "$by_disk"$'\n'"$by_link")"
expect "another mirror's disk" '' "$(no_data Diskless/DUnknown "${by_disk/db/web}")"
expect 'a failed disk without a link' "$fails" "$(no_data Diskless/DUnknown "$by_link"$'\n'"$by_disk")"
expect 'two failed disks' "$fails" "$(no_data Diskless/Diskless '')"
