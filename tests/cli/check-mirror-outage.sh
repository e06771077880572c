#!/bin/bash
# A mirrored VM while its hosts reboot and die.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

# shellcheck disable=SC2317 # until_true calls it
has_db() { [ "$(domains "$1")" = 'db -b----,' ]; } # HOST

mirror_db
deck 0 c migrate db --to beta --yes

round='the source of a migration dies'
store_reports
at beta drbdadm net-options --allow-two-primaries=yes root
power_off beta
deck 0 c start db --confirm-down db --dry-run
says out 'alpha.*start db'
handler_answers alpha 1
deck 1 c failover beta --confirm-down beta --yes
says err 'cannot promote DRBD root'
[ -z "$(domains alpha)" ] || unsafe 'db has started'
handler_answers alpha 7
deck 0 c failover beta --confirm-down beta --yes
says out 'mirrored, loses nothing'
deck 0 c set db --memory 96M --yes
power_on beta
is_primary_on alpha
deck 0 c migrate db --to beta --yes
says beta/etc/db.cfg 'memory = 96'

round='the survivor reboots'
store_reports # or alpha's may be from before the migration, and still have db
handler_answers beta 7
power_off alpha
power_off beta
power_on beta
drbd_is beta root 'Secondary/Unknown UpToDate/Outdated WFConnection'
deck 4 c start db --on beta --confirm-down db --yes
deck 5 c list
lacks out '^db .*alpha'
deck 6 c alarms
says out 'rebooted without alpha.*failover alpha --confirm-down alpha'
deck 0 c failover alpha --confirm-down alpha --yes
says out 'Keep the present disks of db'
deck 0 c start db --on beta --confirm-down db --yes
handler_answers beta
power_on alpha
is_primary_on beta

round='both lose power'
power_off beta
power_off alpha
power_on alpha
deck 4 c start db --on alpha --confirm-down db --yes
says err 'replica choose db'
! prints 'Keep the present' failover beta --confirm-down beta --dry-run || fail 'it would force a side that may be old'
power_on beta
deck 0 c start db --on beta --yes
is_primary_on beta
exhaustive || exit 0

round='an update does not reboot into another DRBD'
printf '#!/bin/sh\necho "this mock does not reboot" >&2; exit 1\n' | install /dev/fd/0 "$bin/reboot"
boot=$tmp/beta/root/boot
mkdir -p "$boot"
echo 8.4.11 >"$boot/vmlinuz-6.9.0-amd64"
for kernel in '9.3.1:has DRBD 9.3.1' ':finds no DRBD for Linux 6.12.0'; do
	echo "${kernel%%:*}" >"$boot/vmlinuz-6.12.0-amd64"
	deck 1 c update beta --run true --yes
	says err "not rebooted: its mirrors need DRBD 8.4, but .*${kernel#*:}"
	has_db alpha || fail 'db does not run on alpha'
done
rm "$boot/vmlinuz-6.12.0-amd64"

round='an update waits for DRBD, and for the resync'
install /dev/fd/0 "$bin/reboot" <<'END'
#!/bin/sh
drbdadm down all && touch "$FAKE/rebooting"
END
begin -c "$tmp/c.conf" update beta --run "command -v reboot | grep -F $tmp/" --yes
until_true 400 test -e "$tmp/beta/rebooting" || fail 'beta does not reboot'
guest_writes alpha root 0
hold_resync
boot_without_drbd beta
until_true 400 grep -qrs 'waiting for DRBD' "$XDG_STATE_HOME" || fail 'it does not wait for DRBD'
drbd_mock beta boot
until_true 400 grep -qrs 'waiting for the resync' "$XDG_STATE_HOME" || fail 'it does not wait'
has_db alpha || fail 'db has left alpha'
finish_resync
ends 0
is_primary_on beta

round='guard, with the real handler'
handler_answers alpha
trust_devices
enable_ha 0
start_guard alpha
status_says 'db .mirrored, loses nothing'
guest_writes beta root 8
power_off beta
pause=1 until_true 400 has_db alpha || fail "no failover: $(<"$tmp/alpha/guard.log")"
drbd_is alpha root 'Primary/Unknown UpToDate/Outdated WFConnection'
same /dev/{alpha,beta}/xdrbd.100

round='guard, after a power cut of the survivor'
reaches alpha "ready WHERE alarm GLOB '*outlived*alpha/db'"
reaches alpha "job WHERE title GLOB 'fail over*' AND state = 'done'"
power_off alpha
power_on alpha
start_guard alpha
pause=1 until_true 400 has_db alpha || fail "no start: $(<"$tmp/alpha/guard.log")"

round='guard, after a power cut of both'
power_off alpha
power_on alpha
power_on beta
start_guard alpha
pause=2 until_true 400 prints '^db .*running' list || fail "no start: $(<"$tmp/alpha/guard.log")"
exit "$bad"
