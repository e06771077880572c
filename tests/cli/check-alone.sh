#!/bin/bash
# A replicated VM whose host reboots without its peer, and then loses its pool.
# tier: all
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

has_db() { [ "$(domains "$1")" = 'db -b----,' ]; } # HOST
reboot_alpha() { power_off alpha && power_on alpha; }

round='unlike sectors'
# shellcheck disable=SC2016
install /dev/fd/0 "$bin/blockdev" <<<'cat "$FAKE/sector"'
echo 512 >"$tmp/alpha/sector"
echo 4096 >"$tmp/beta/sector"
deck 1 c replicate db --to beta
deck 1 c replicate db --to beta # its empty volume is no replica
says err 'sectors of 512 bytes, but that on beta of 4096'
echo 512 >"$tmp/beta/sector"
deck 0 c replicate db --to beta

round='the pool of the replica is missing'
touch "$tmp/beta/pool-missing"
deck 0 c snapshot db probe --yes # a job stores its listing
deck 6 c alarms
says out 'beta: the pool of its replicas is missing'
rm "$tmp/beta/pool-missing"
deck 0 c snapshot delete db probe --yes
! prints 'pool of its replicas' alarms || fail 'the alarm stays'

round='nobody saw which host went first'
mkdir /dev/store # it must be on another file system than the journal
echo 'storage = { backup_store = "/dev/store"; };' >>"$tmp/c.conf"
trust_devices
enable_ha 0
power_off beta
reboot_alpha
start_guard alpha
deck 0 c failover beta --confirm-down beta --yes
lacks out 'Keep the present'
deck 0 c replica choose db --on alpha --start --confirm-down beta --yes
has_db alpha || fail 'db does not run'

round='the survivor reboots'
reaches alpha "ready WHERE alarm GLOB '*outlived*'"
reaches alpha "ready WHERE alarm GLOB 'notice?wanted*'"
reboot_alpha
start_guard alpha
pause=1 until_true 240 has_db alpha || fail "no start: $(<"$tmp/alpha/guard.log")"
deck 0 c backup create db --mode stop --yes
has_db alpha || fail 'db stays off after its backup'

round='its pool fails'
power_on beta
deck 4 c replica choose db --on beta --start --yes
deck 0 c replicate db # else the advice is to restore the newer backup
mkdir -p "$tmp/alpha/root/sys/module/dm_thin_pool"
mv "$bin/dmsetup" "$tmp/dmsetup"
install /dev/fd/0 "$bin/dmsetup" <<END
#!/bin/sh
[ "\$*" = 'status --noflush' ] || exec $tmp/dmsetup "\$@"
echo 'alpha-pool-tpool: 0 1 thin-pool Fail'
END
pause=2 until_true 240 prints 'alpha lost a pool' status || fail 'no incident'
says out 'Next: xendeck replica choose db --on beta --start'
lacks out '^ok +pools'
deck 0 c replica choose db --on beta --start --yes
has_db beta && ! has_db alpha || fail 'db has not moved'
pause=2 until_true 240 prints 'restarted on beta' status || fail 'the incident does not follow db'
exit "$bad"
