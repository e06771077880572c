# shellcheck shell=sh disable=SC2154,SC2016
# A hook of initramfs-tools. In the initrd, LVM activates pools within udev's time
# limit, and a full thin_check reads about 1 GiB of metadata for each TiB of data.
# So there, a script replaces Debian's link thin_check, and skips the mappings.
# A pool with the flag needs_check gets LVM's own full check, as it stays read-only
# until that clears the flag. The flag is in byte 4 of the metadata, LVM's last word.
[ "${1:-}" != prereqs ] || exit 0
check=$DESTDIR/usr/sbin/thin_check
[ -L "$check" ] && [ -x "${check%/*}/pdata_tools" ] || exit 0
! grep -qs '^[^#]*thin_check_options' "$DESTDIR"/etc/lvm/*.conf || exit 0
rm "$check" && printf '%s\n' '#!/bin/sh' \
    'PATH=$PATH:/usr/bin:/bin' \
    'for device; do :; done' \
    'if flags=$(dd if="$device" bs=1 skip=4 count=1 2>/dev/null) && [ -z "$flags" ]; then' \
    '	set -- -q --skip-mappings "$device"' \
    'fi' \
    'exec "${0%/*}/pdata_tools" thin_check "$@"' >"$check" && chmod 755 "$check"
