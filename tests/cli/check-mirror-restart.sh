#!/bin/bash
# A VM that runs on its peer's disk is not stopped for a start that would fail.
# Nor does it start on a disk that only a Diskless peer has made UpToDate.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

mirror_db

round='an upgrade of drbd-utils has removed its hotplug script'
script=root/etc/xen/scripts/block-drbd
rm "$tmp"/{alpha,beta}/$script
deck 0 c reboot db --yes
says alpha/$script 'Written by xendeck'
deck 0 c migrate db --to beta --yes
is_primary_on beta
rm "$tmp/beta/$script" "$tmp/beta/${script%/*}/block-common.sh"
deck 1 c reboot db --cold --yes
says err 'cannot install the hotplug script'
[ "$(count beta 'begin shutdown')" = 0 ] || fail 'db was shut down'
touch "$tmp/beta/${script%/*}/block-common.sh"
rm "$tmp/alpha/$script"
deck 0 c kill db --yes
deck 0 c start db --on alpha --yes
is_primary_on alpha
: >"$tmp/alpha/acts"

round='its peer is off, and xl has started it on disks that it has not written'
handler_answers alpha 7
power_off beta
deck 0 c failover beta --confirm-down beta --yes
deck 0 c reboot db --cold --yes
[ "$(count alpha 'end create')" = 1 ] || fail 'db was not started again'
power_on beta
handler_answers alpha
is_primary_on alpha
: >"$tmp/alpha/acts"

round=
fail_disk alpha root
deck 4 c reboot db --cold --yes
says err 'db would stay off, as DRBD root is Diskless on alpha'
[ "$(count alpha 'begin shutdown')" = 0 ] || fail 'db was shut down'
deck 0 c replicate db
deck 0 c reboot db --cold --yes

fail_disk beta root
guest_writes alpha root 3
fail_disk alpha root
deck 0 c kill db --yes
at beta drbdadm attach root
deck 4 c start db --on beta --yes
says err 'may be older .* replica choose db --on beta'
cut_link
deck 4 c start db --on beta --yes
mend_link
deck 0 c replica choose db --on beta --yes
deck 0 c start db --on beta --yes
