#!/bin/bash
# No volume is filled with a disk that its guest would misread: beta has 4K sectors.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

# shellcheck disable=SC2016
install /dev/fd/0 "$bin/blockdev" <<<'case $1 in --getss) cat "$FAKE/sector" ;; --getsize64) stat -Lc %s "$2" ;; esac'
sectors() { echo "$2" >"$tmp/$1/sector"; } # HOST BYTES
echo 1048576 >"$tmp/alpha/pool-kb"
sectors alpha 512
sectors beta 4096
truncate -s 8M "$tmp/mbr.raw"
printf '\125\252' | dd of="$tmp/mbr.raw" bs=1 seek=510 conv=notrunc status=none

refused() { # ARGUMENT...
	deck 1 c "$@" --yes
	says err 'needs sectors of 512 bytes, but its place on [a-z]+ has sectors of 4096'
	! ls /dev/{alpha,beta}/xdtmp.* 2>/dev/null || fail 'a volume is left'
}
import=(--setup none --no-start)

refused import "$tmp/mbr.raw" part --on beta --pool beta/pool "${import[@]}"
deck 0 c import "$tmp/mbr.raw" part --on alpha --pool alpha/pool "${import[@]}" --yes
deck 0 c backup create part --yes
refused backup restore part --as twin --on beta --pool beta/pool

refused move part --to beta --pool beta/pool
round='a restore in place, after the disks were replaced'
sectors alpha 4096
refused backup restore part --overwrite
cmp -n 512 "$tmp/mbr.raw" /dev/alpha/part* || unsafe 'the old disk is gone'
exhaustive || exit 0

round='a backup that has no record of its sectors'
sectors alpha ''
deck 0 c backup create part --yes
deck 0 c backup restore part --as twin --on beta --pool beta/pool --yes

round='a file system without a partition table'
truncate -s 8M "$tmp/ext4.raw"
mkfs.ext4 -q -b 4096 -O ^has_journal "$tmp/ext4.raw"
sectors alpha 512
deck 0 c import "$tmp/ext4.raw" bare --on alpha --pool alpha/pool "${import[@]}" --yes
deck 0 c backup create bare --yes
deck 0 c backup restore bare --as bare2 --on beta --pool beta/pool --yes
deck 0 c move bare --to beta --pool beta/pool --yes
exit $bad
