#!/bin/bash
# A mirrored VM starts and migrates with one Primary.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

leave_two() { at "$1" 'drbdadm net-options --allow-two-primaries=yes root && drbdadm primary root'; } # HOST
replace_xl() { printf '#!/bin/sh\n%s\n' "$3" | install /dev/fd/0 "$tmp/$1/xl.$2"; } # HOST COMMAND SCRIPT
mend_xl() { rm "$tmp/$1/xl.$2"; } # HOST COMMAND

mirror_db
deck 0 c migrate db --to beta --dry-run
grep -A 9 unpause "$tmp/out" | grep -q 'only one host may write' || fail 'the clean-up does not follow the unpause'
deck 0 c migrate db --to beta --with-disks --yes
lacks out 'cop(y|ie)'
is_primary_on beta

round='it restarts there alone, with disks that it has never written'
handler_answers beta 4
cut_link
at alpha 'drbdadm outdate root && drbdadm outdate data'
deck 0 c reboot db --cold --yes
mend_link
handler_answers beta

round='a failed start leaves a Primary'
deck 0 c stop db --yes
replace_xl beta create 'exit 3'
deck 1 c start db --on beta --yes
drbd_is beta root 'Primary/Secondary UpToDate/UpToDate Connected'
mend_xl beta create
deck 0 c start db --on alpha --yes
is_primary_on alpha
exhaustive || exit 0

round='its host lacks the memory, and the other side has it'
deck 0 c rule set db --autostart yes --yes
stop_all alpha
echo 60 >"$tmp/alpha/free-memory"
deck 6 c status
says out 'Next: xendeck start db --on beta$'
deck 0 c move db --to beta --yes
is_primary_on beta
rm "$tmp/alpha/free-memory"
deck 0 c move db --to alpha --yes

round='a migration fails'
replace_xl alpha migrate 'drbdsetup show root >shown; exit 1'
deck 1 c migrate db --to beta --yes
says alpha/shown 'allow-two-primaries.*yes'
is_primary_on alpha
rm "$tmp/alpha/shown"
touch "$tmp/alpha/idle.drbd-net-options"
deck 1 c migrate db --to beta --yes
[ ! -e "$tmp/alpha/shown" ] || fail 'xl ran with one Primary allowed'
rm "$tmp/alpha/idle.drbd-net-options"

round='xl exits with 0, and has done nothing'
for function in migrate migrate_paused; do
	echo "$function root true" | cat core/commands/{connect,primary}.sh - >"$tmp/idle.sh"
	at alpha sh "$tmp/idle.sh"
	is_primary_on alpha
done

round='it is cancelled'
# shellcheck disable=SC2016
replace_xl alpha migrate 'echo $PPID >shown; exec sleep 600'
begin -c "$tmp/c.conf" migrate db --to beta --yes
until_true 240 test -s "$tmp/alpha/shown" || fail 'xl does not run'
allows_two beta || fail 'beta allows one Primary'
kill "$(<"$tmp/alpha/shown")" # under sudo, a cancel reaches only xl's parent
ends 1
is_primary_on alpha
mend_xl alpha migrate

round='leftovers'
leave_two beta
begin -c "$tmp/c.conf" guard
pause=2 until_true 240 is_single || fail 'guard does not reset it'
pause=2 until_true 240 prints 'done.*repair the mirror|repair the mirror.*done' history || fail 'no job'
kill "$pid"
ends 0
is_primary_on alpha
leave_two beta
deck 0 c repair db --yes
is_primary_on alpha

round='with a stop'
deck 0 c move db --to beta --yes
is_primary_on beta
deck 0 c reboot db --cold --yes
deck 0 c save db "$tmp/saved" --yes
at alpha drbdadm primary data
deck 0 c restore db "$tmp/saved" --stale --on beta --yes
is_primary_on beta

round='a side is behind'
handler_answers beta 4
cut_link
at alpha 'drbdadm outdate root && drbdadm outdate data'
guest_writes beta root 0
deck 4 c migrate db --to alpha --yes
says err 'needs DRBD connected'
deck 0 c update beta --stuck shutdown --dry-run
says err 'beta may have the only current data'
deck 1 c maintenance beta on --dry-run
says err 'keep beta running'
hold_resync
mend_link
deck 4 c move db --to alpha --yes
deck 0 c update beta --dry-run
says err 'waiting for the resync of DRBD'
finish_resync
deck 0 c maintenance beta on --yes
is_primary_on alpha
deck 0 c maintenance beta off --yes
is_primary_on beta

round='two Primaries in the file'
sed -i 's/allow-two-primaries no/allow-two-primaries yes/' "$tmp"/*/root/etc/drbd.d/xendeck-*.res
for h in alpha beta; do at $h drbdadm adjust all; done
deck 0 c migrate db --to alpha --yes
allows_two alpha || fail 'the option is gone'
exit "$bad"
