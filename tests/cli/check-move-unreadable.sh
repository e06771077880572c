#!/bin/bash
# A snapshot that cannot be read during a move: the error names its cause.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# The mark loses its data once its ranges are listed.
mv "$tmp"/alpha/bin/{thin_dump,dmsetup} "$tmp"
install /dev/fd/0 "$tmp/alpha/bin/thin_dump" <<END
#!/bin/sh
$tmp/thin_dump "\$@"
[ "\$1" = -V ] || find /dev/alpha -inum "\$2" -exec truncate -s 0 {} +
END
install /dev/fd/0 "$tmp/alpha/bin/dmsetup" <<END
#!/bin/sh
[ "\$*" = 'status alpha-pool' ] && [ -e $tmp/full ] || exec $tmp/dmsetup "\$@"
echo '0 1 thin-pool 1 1/100 100/100'
END

scribble /dev/alpha/root 0 16
deck 1 c move db --to beta --with-disks --yes
says err 'cannot read /dev/alpha/xdtmp'
: >"$tmp/full"
deck 1 c move db --to beta --with-disks --yes
says err 'the thin pool of .* is nearly full'
has_volumes alpha 'data root'
exit $bad
