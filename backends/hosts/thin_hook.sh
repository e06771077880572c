# shellcheck shell=sh disable=SC2154
# A hook of initramfs-tools. In the initrd, LVM activates pools within udev's time
# limit, and a full thin_check reads about 1 GiB of metadata for each TiB of data.
# The host's own lvm.conf stays, so a later activation makes the full check.
# Only that may clear needs_check: thin_check 0.9 fails with both options.
[ "${1:-}" != prereqs ] || exit 0
[ -d "$DESTDIR/etc/lvm" ] || exit 0
! grep -qs '^[^#]*thin_check_options' "$DESTDIR"/etc/lvm/*.conf || exit 0
# The file may be a link to one of the host's.
conf=$DESTDIR/etc/lvm/lvmlocal.conf
own=$(cat "$conf" 2>/dev/null)
rm -f "$conf"
printf '%s\n' "$own" 'global { thin_check_options = [ "-q", "--skip-mappings" ] }' >"$conf"
