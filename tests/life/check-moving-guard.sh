#!/bin/bash
# The life of a VM while a real guard moves between two mock hosts.
# tier: all
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

both_have() { until_true 120 grep -qs "$1" "$(settings alpha)" && until_true 120 cmp -s "$(settings alpha)" "$(settings beta)" || fail "not on both hosts: $1"; }
# shellcheck disable=SC2317 # until_true calls it
runs_on() { [ "$(domains "$1")" = 'db -b----,' ]; }
# shellcheck disable=SC2016 # the host's shell expands it
pacemaker_fences() { # FROM HOST
	local token
	token=$(sed -n 's/.* name="token" value="\([^"]*\)".*/\1/p' "$tmp/cib.xml" | head -n 1)
	printf 'action=off\nplug=%s\ntoken=%s\n' "$2" "$token" | ssh "$1" '"$UPDATE_ROOT/usr/sbin/fence_xendeck"' 2>"$tmp/err"
}

trust_devices
enable_ha 0
start_guard alpha
scribble /dev/alpha/root 0 16
deck 0 c protect db --replica auto --every 1h --max-loss 5h --yes
status_says 'alpha fails: db .*would restart'
says out 'guard runs on alpha'
both_have max_loss
deck 1 c backup create db
says err 'backups must outlive this host'

round='settings are edited on the other host'
echo 'nonsense' >>"$(settings beta)"
status_says 'not armed: beta: .*xendeck.conf:[0-9]+'
printf '#!/bin/sh\nenv >>%s\n' "$tmp/alarms" | install /dev/fd/0 "$(settings beta alarm)"
sed -i "s|^nonsense|actions = ( { type = \"script\"; command = \"$(settings alpha alarm)\"; } );|" "$(settings beta)"
both_have actions

round='a hold follows guard, and stops Pacemaker'
on beta 0 ha hold
says out 'beta: confirm the hold: done'
reaches beta "ready WHERE alarm GLOB '*hold*' AND until_ms"
! pacemaker_fences beta alpha || fail 'alpha is fenced'
says err 'Corosync reaches alpha'
touch "$tmp/beta/fail.crm_node"
! pacemaker_fences beta alpha || fail 'alpha is fenced'
says err 'members are unknown'
rm "$tmp/beta/fail.crm_node"
touch "$tmp/alpha/cut"
! pacemaker_fences beta alpha || fail 'alpha is fenced'
says err 'HA is on hold'
rm "$tmp/alpha/cut"
! ssh -n beta env XENDECK_FORWARDED_BY=host xendeck ha resume 2>"$tmp/err" || fail 'a second journal acts'
says err 'guard runs on another host'
on beta 1 ha-node guard
says err 'guard runs on alpha already'
stop_guard alpha
deck 0 c stats db --format csv
recorded=$(grep -m1 'Z,60,.*[0-9],' "$tmp/out" | cut -d, -f1)

round='what is decided without guard reaches the next one'
ranks=$(cat "$tmp"/*/state/xendeck/*-ha-rank)
deck 0 c reboot db --dry-run
[ "$(cat "$tmp"/*/state/xendeck/*-ha-rank)" = "$ranks" ] || fail 'a dry run has begun a term'
deck 0 c ha resume
deck 0 c maintenance beta on --yes
echo '# here' >>"$(settings alpha)"
echo '# there' >>"$(settings beta)"
start_guard beta
status_says 'not armed: the settings were changed both'
pause=1 until_true 120 prints "^$recorded,60,.*[0-9]" stats db --format csv || fail 'the past has not followed guard'
pause=1 until_true 120 grep -qa 'from alpha 60' "$tmp"/beta/state/xendeck/*-history || fail 'beta has no copy of the history'
deck 0 c ha sync alpha --yes
both_have '# here'
grep -q '# there' "$(settings beta xendeck.conf.old)" || fail 'an edit is lost'
deck 0 c list hosts
says out '^beta .*maint'
deck 0 c maintenance beta off --yes
stop_guard beta
start_guard alpha
status_says 'alpha fails: db .*would restart'

round='the test of a fence device leaves the VM and its replica alone'
mkdir -p "$tmp/alpha/root/run"
deck 0 c fence verify beta --yes
runs_on alpha || fail 'db has stopped'
status_says 'alpha fails: db .*would restart'
lacks out 'device of beta is unverified'

round='update hands the host of guard over'
# shellcheck disable=SC2016
deck 0 c update alpha --run 'echo $HOME' --yes
says beta/acts 'ha-node update alpha --yes .*--run=echo [$][$]HOME'

round='the host of guard dies during a job'
touch "$tmp/alpha/hang.reboot"
begin -c "$tmp/c.conf" reboot db --yes
reaches beta "job WHERE title GLOB 'reboot*'"
power_off alpha
ends 7
echo typo >>"$(settings beta)"
pacemaker_fences beta alpha || fail 'alpha is not fenced'
grep -q typo "$(settings beta xendeck.conf.invalid.old)" || fail 'an edit is lost'
mkfifo "$tmp/beta/copies/late.public" # it holds the definitions up
exec 8<>"$tmp/beta/copies/late.public"
start_guard beta 8>&-
until_true 120 grep -q 'no other host can take over' "$tmp/beta/guard.log" || fail 'guard does not find alpha off'
rm "$tmp/beta/copies/late.public"
exec 8>&-
until_true 240 runs_on beta || fail "no failover: $(tail -n 5 "$tmp/beta/guard.log")"
lacks beta/guard.log 'cannot start db'
same /dev/{alpha,beta}/root
deck 0 c history
says out 'unknown .*reboot db'
until_true 120 grep -q 'guard moved during: reboot db' "$tmp/beta/guard.log" || fail 'no alarm names the job'
pause=1 until_true 120 prints 'db failed over from alpha to beta' stats db || fail 'the graph has no mark'

round='beta dies too, and alpha boots alone'
scribble /dev/beta/root 0 16
reaches beta "job WHERE title GLOB 'fail over*' AND state = 'done'"
power_off beta
cp "$tmp/cib.xml" "$tmp/both.xml"
sed -i '/<node_state .*uname="beta"/s/in_ccm="true" crmd="online" join="member"/in_ccm="false" crmd="offline" join="down"/' "$tmp/cib.xml"
cat /proc/sys/kernel/random/uuid >"$tmp/boot_id"
mount --bind "$tmp/boot_id" /proc/sys/kernel/random/boot_id
power_on alpha
booted=$(date '+%F %T')
start_unit alpha watch
status_says 'failover beta --confirm-down beta'
until_true 240 grep -qs 'alarm] .*guard is not running' "$tmp/alarms" || fail 'no alarm was sent'
deck 0 c availability --since "$booted"
lacks out db
prints . failover beta --confirm-down beta --yes
says alpha/acts 'stonith_admin --confirm=beta'
start_guard alpha
deck 0 c config set vm.db.autostart yes --yes
until_true 120 grep -q 'may have a newer copy' "$tmp/alpha/guard.log" || fail "guard has no doubt: $(tail -n 5 "$tmp/alpha/guard.log")"
[ -z "$(domains alpha)" ] || fail 'the old copy runs'

round='beta returns, and its records come late'
mkfifo "$tmp/beta/copies/late.public"
exec 8<>"$tmp/beta/copies/late.public"
cp "$tmp/both.xml" "$tmp/cib.xml"
power_on beta
until_true 120 grep -qE 'has not reported its copies|db: started on alpha' "$tmp/alpha/guard.log" || fail "guard does not wait: $(tail "$tmp/alpha/guard.log")"
rm "$tmp/beta/copies/late.public"
exec 8>&-
[ -z "$(domains alpha)" ] || fail 'the old copy runs'
until_true 120 runs_on beta || fail "no start on beta: $(tail "$tmp/alpha/guard.log")"
exit $bad
