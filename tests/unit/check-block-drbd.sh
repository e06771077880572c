#!/bin/bash
# core/commands/block_drbd.sh and its installer, with stand-ins for Xen's
# block-common.sh and for drbdadm.
set -eu
trap 'echo "FAILED in line $LINENO"' ERR
UPDATE_ROOT=$(mktemp -d)
trap 'rm -r "$UPDATE_ROOT"' EXIT
# shellcheck disable=SC2034 # the installer reads it
block_drbd=$(<core/commands/block_drbd.sh)
. core/commands/blockscript.sh
mkdir -p "$UPDATE_ROOT/etc/xen/scripts"
cd "$UPDATE_ROOT/etc/xen/scripts"

install_block_drbd 2>/dev/null && false # Xen's scripts are elsewhere
cat >block-common.sh <<'END'
set -e
command=$1
fatal() { echo "error: $*" >status; exit 1; }
trap 'fatal trapped' ERR
xenstore_read() { cat "$1"; }
write_dev() { echo "connected $1" >status; }
sleep() { :; }
drbdadm() {
	[ "$2" != unknown ] || return 1
	case $1 in
	sh-dev) echo /dev/drbd100 && { [ "$2" != two ] || echo /dev/drbd101; } ;;
	role) echo "$(<role)/Primary" ;;
	*)
		[ ! -e refuses ] || { echo 'State change failed' >&2 && return 11; }
		[ ! -e busy ] || { rm busy && return 11; }
		echo "${1^}" >role
		[ ! -e late ]
		;;
	esac
}
END
install -m 755 /dev/null block-drbd
install_block_drbd
[ ! -s block-drbd ] # that of drbd-utils stays
rm block-drbd
install_block_drbd
[ "$(echo block-drbd*)" = block-drbd ]

plug() { # COMMAND RESOURCE 'ROLE STATUS'
	echo "$2" >params
	: >status
	XENBUS_PATH=. ./block-drbd "$1" || [ -s status ]
	# shellcheck disable=SC2053 # it is a pattern
	[[ "$(<role) $(<status)" == $3 ]]
}
echo Secondary >role
plug add unknown 'Secondary error: *not configured*'
plug add drbd:unknown 'Secondary error: DRBD unknown is not configured*'
plug add two 'Secondary error: *several volumes*'
plug add all 'Secondary error: *'
plug add root 'Primary connected /dev/drbd100'
touch refuses
plug add root 'Primary connected /dev/drbd100'
plug remove root 'Primary error: *stays Primary: State change failed'
mv refuses busy
plug remove root 'Secondary '
touch refuses
plug remove root 'Secondary '
plug add root 'Secondary error: cannot promote DRBD root: State change failed'
mv refuses late
plug add root 'Primary connected /dev/drbd100'
