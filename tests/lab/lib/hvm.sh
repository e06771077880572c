# shellcheck shell=bash disable=SC2034,SC2154
# For the checks that boot the disks of tests/lab/uefi/build.

hvm_ready() {
	export LIBGUESTFS_BACKEND_SETTINGS=${LIBGUESTFS_BACKEND_SETTINGS:-force_tcg} LIBGUESTFS_CACHEDIR=/var/tmp
	disks=$("$lab_dir/uefi/build") || exit 1
	xendeck_ready
	echo 'pools = ( { type = "lvm"; location = "vgs"; sole_writer = true; } );' >>"$conf"
	# A booting HVM guest leaves its dom0 little time for a login.
	printf '#!/bin/sh\nexec %q -o ConnectTimeout=300 -o ServerAliveCountMax=60 "$@"\n' "$(command -v ssh)" |
	    install -D /dev/stdin "$tmp/bin/ssh"
	PATH=$tmp/bin:$PATH
}

# In the lab, a guest reads 7 KB/s from IDE, and its screen is as slow.
suit_emulation() { # GUEST [SED COMMAND]
	local h
	for h in alpha beta; do
		on $h "f=/etc/xen/$1.cfg; [ ! -e \$f ] ||
		    { sed -i '/^vga/d; ${2:-}' \$f && printf '%s\n' 'hdtype = \"ahci\"' 'vga = \"none\"' >>\$f; }" || return
	done
}

# Runs `xendeck console` in the background, until its domain ends.
console_open() { # GUEST
	rm -f "$tmp/keys" "$tmp/console"
	mkfifo "$tmp/keys"
	xd console "$1" --for 2h <>"$tmp/keys" >"$tmp/console" 2>&1 &
}

console_has() { says "$1" tail -n 40 "$tmp/console"; } # REGEX
replies() { # INPUT REGEX [SECONDS]
	printf '%s\n' "$1" 1<>"$tmp/keys"
	eventually "${3:-300}" console_has "$2" >/dev/null || console_has "$2"
}

# A prompt is printed only once Enter has ended its line.
shows_login() { eventually 1800 replies '' 'guest login:' 15; }
logs_in() { replies root 'built-in shell'; }
