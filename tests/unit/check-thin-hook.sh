#!/bin/bash
# The initrd's thin_check is short, unless only a full check makes the pool writable.
set -u
# shellcheck source=tests/lib/scratch.sh
. "$(dirname "$0")/../lib/scratch.sh"
tmp=$(mktemp -d) || exit 1
trap 'rm -rf "$tmp"' EXIT
enter_scratch "$tmp/.top"
bad=0

export DESTDIR=$tmp/initrd
sbin=$DESTDIR/usr/sbin
hook() { sh backends/hosts/thin_hook.sh || { echo 'FAILED: the hook fails'; bad=1; }; }

# As the hooks of Debian's lvm2 and thin-provisioning-tools leave it.
make_initrd() { # LINE-OF-LVM.CONF
	rm -rf "$DESTDIR"
	install -D /dev/fd/0 "$sbin/pdata_tools" <<<$'#!/bin/sh\necho "$*"'
	ln -s pdata_tools "$sbin/thin_check"
	install -D /dev/fd/0 "$DESTDIR/etc/lvm/lvm.conf" <<<"$1"
	hook
}

runs() { # EXPECTED ARGUMENT...
	local got
	got=$(env -i "$sbin/thin_check" "${@:2}")
	[ "$got" = "$1" ] || { echo "FAILED: ${*:2}: $got"; bad=1; }
}

# The checksum and the flags of real superblocks.
printf '\x76\x32\x74\x31\0\0\0\0' >"$tmp/clean"
printf '\xb2\x46\xda\x5a\1\0\0\0' >"$tmp/flagged"
full=(-q --clear-needs-check-flag)

hook # without thin pools' tools
make_initrd '# thin_check_options = [ "-q", "--clear-needs-check-flag" ]'
runs "thin_check -q --skip-mappings $tmp/clean" "${full[@]}" "$tmp/clean"
runs "thin_check ${full[*]} $tmp/flagged" "${full[@]}" "$tmp/flagged"
runs "thin_check ${full[*]} $tmp/unreadable" "${full[@]}" "$tmp/unreadable"
# After a failure LVM asks this, and activates the pool if no version comes.
runs 'thin_check -V' -V

make_initrd 'thin_check_options = [ "-q" ]'
runs "-q $tmp/clean" -q "$tmp/clean"
exit $bad
