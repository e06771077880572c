# shellcheck shell=sh disable=SC2154
# Installs $block_drbd, the text of block_drbd.sh, whole or not at all. A script that
# drbd-utils or the operator has put there stays. Tests set UPDATE_ROOT.
install_block_drbd() {
	set -- "${UPDATE_ROOT:-}/etc/xen/scripts/block-drbd"
	[ ! -x "$1" ] || return 0
	[ ! -e "$1" ] && [ -e "${1%/*}/block-common.sh" ] &&
	    printf '%s\n' '#!/bin/bash' '# Written by xendeck.' "$block_drbd" >"$1.$$" &&
	    chmod 755 "$1.$$" && sync "$1.$$" && mv -f "$1.$$" "$1" && return 0
	rm -f "$1.$$"
	echo 'cannot install the hotplug script /etc/xen/scripts/block-drbd; check that folder, and the free space of its disk' >&2
	return 1
}
