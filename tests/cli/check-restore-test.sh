#!/bin/bash
# Restore tests with real namespaces. A copy is a namespace behind a veth, with an
# sshd on port 5432 unless its disk says "broken". The original always answers.
export LOGINS=real # a check logs in to the guest
uuids=yes
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
isolate --net "$0"
ip link set lo up && ip address add 192.0.2.30 dev lo || exit 1
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

sed 's/^ListenAddress.*/ListenAddress 192.0.2.30:5432/' "$tmp/sshd_config" >"$tmp/guest_sshd"
/usr/sbin/sshd -D -f "$tmp/guest_sshd" &
original=$!
# shellcheck disable=SC2317 # the exit trap calls it
at_end() {
	# After a failure, the namespace of a copy still has its DHCP server.
	ip netns | while read -r name _; do ip netns pids "$name"; done | xargs -r kill
	kill $original
	unserve
}
rm "$tmp/alpha/bin/ping"
ln -s /bin/true "$tmp/alpha/bin/xenstore-write"
install /dev/fd/0 "$tmp/end_guest" <<'END'
#!/bin/sh
ip netns pids guest 2>/dev/null | xargs -r kill
ip netns delete guest 2>/dev/null
END
install /dev/fd/0 "$tmp/xl.create" <<'END'
#!/bin/sh
[ $# = 2 ] || exit 2 # as xl does for an option after the file
! cat fail.create >&2 2>/dev/null || exit 1
../end_guest
cp "$2" ../booted
echo "$(sed -n 's/^name = "\(.*\)"/\1/p' "$2") 131072 1 --p--- $(sed -n 's/^uuid = "\(.*\)"/\1/p' "$2")" >doms/9
ip netns add guest
ip link add vif9.0 type veth peer eth0 netns guest
ip -n guest address add 192.0.2.30/30 dev eth0
ip -n guest link set eth0 up
grep -q broken "$(grep -o '/dev/[^,]*' "$2" | head -n 1)" || ip netns exec guest /usr/sbin/sshd -f "$FAKE/../guest_sshd"
END
for h in alpha beta; do ln -s "$tmp/xl.create" "$tmp/$h"; done
printf '\033[1;31mFailed\033[0m to start PostgreSQL\r\nlogin: ' | tee "$tmp/alpha/console" >"$tmp/beta/console"
cat >>"$tmp/alpha/etc/db.cfg" <<'END'
vif = [ 'mac=00:16:3e:00:00:01,ip=192.0.2.30,bridge=xenbr0,vifname=db0,script=vif-nat' ]
device_model_args = [ '-netdev', 'bridge,br=xenbr0' ]
dm_restrict = 1
xendeck_gateway = "198.51.100.1"
END
printf '%s\n' 'Port 5432' "IdentityFile $tmp/alpha/key" "UserKnownHostsFile $tmp/known" >"$tmp/guest_ssh"
sed 's/^/[192.0.2.30]:5432 /' "$tmp/host.pub" >>"$tmp/known"

port_check='{ name = "pg"; vms = [ "db" ]; type = "tcp"; port = 5432; }'
plugin() { echo "{ name = \"$1\"; vms = [ \"db\" ]; type = \"plugin\"; command = \"$2\"; ${3:-} }"; }
is_clean() { ! { ip netns; ip link; ls /dev/{alpha,beta} /run/xendeck-locks; domains alpha; domains beta; } | grep -qE 'backup-test|vif9'; }
leaves_nothing() { until_true 90 is_clean || fail 'a part of the test is left'; }
guard_says() { until_true 120 grep -qE "$1" "$tmp/guard" || fail "guard's log lacks $1: $(tail "$tmp/guard")"; }
start_guard() {
	begin -c "$tmp/c.conf" guard
	until_true 60 test -s "$tmp/out" && mv "$tmp/out" "$tmp/guard"
}

round='a ping'
deck 0 c backup create db
first=$(backup_id)
deck 0 c backup test db
says out 'boots; the test passed: restored and answered a ping, in [0-9]+ s'
says booted 'mac=00:16:3e:00:00:01'
says booted 'dm_restrict = 1'
lacks booted "xenbr0|db0|vif-nat|/root|\"db\"|$(grep uuid "$tmp/alpha/etc/db.cfg")"
leaves_nothing

if exhaustive; then
	round='xl refuses the copy, and an older backup does not make up for that'
	deck 0 c backup create db
	echo 'no kernel' >"$tmp/alpha/fail.create"
	deck 1 c backup test db
	rm "$tmp/alpha/fail.create"
	deck 0 c backup test db --backup "$first"
	deck 6 c alarms
	says out 'test failed: the copy did not start.*no kernel'
fi

round='its checks'
configure "checks = ( $(plugin absent 'check_absent {address}') );"
deck 1 c backup test db
says err 'alpha lacks the plugin of the check absent'
configure "checks = ( $port_check, $(plugin inside 'ip link show eth0' "run_on = \"target\"; ssh_config = \"$tmp/guest_ssh\";"),
    $(plugin blind true), $(plugin absent 'check_absent {address}') );"
deck 0 c backup test db
says out 'answered on port 5432 and the check inside, .*could not ask the check blind and the check absent'
deck 0 c info db
says out '^tested .* ago, passed: restored and answered on port 5432'

round='a replica, with half a round in its copy'
deck 1 c replica test db
deck 0 c replicate db --to beta
echo broken | put /dev/beta/replica.db..root 0 1
deck 0 c replica test db --wait 20
says out 'passed: cloned and answered on port 5432'
leaves_nothing

exhaustive || exit 0

round='the copy fills its pool'
mark=$(echo /dev/beta/xdrep.*..root)
cp "$mark" "$tmp/mark"
echo broken | put "$mark" 0 1
rm "$tmp/booted"
begin -c "$tmp/c.conf" replica test db --wait 120
until_true 60 test -e "$tmp/booted" || fail 'the copy did not boot'
echo 91 >"$tmp/beta/used"
ends 1
says err 'the thin pool of .* is nearly full'
rm "$tmp/beta/used"
cp "$tmp/mark" "$mark"
leaves_nothing
deck 0 c replica list
lacks out failed

round='a replica that does not start is an alarm, until a test passes'
echo 'cannot open the kernel' >"$tmp/beta/fail.create"
deck 1 c replica test db
deck 6 c alarms
says out 'db: the test of its replica on beta failed'
rm "$tmp/beta/fail.create"
deck 0 c replica test db --wait 20
deck 0 c replica list
lacks out failed

round='no room'
echo 86 | tee "$tmp/alpha/used" >"$tmp/beta/used"
for kind in backup replica; do
	deck 1 c $kind test db
	says err 'too full'
done
rm "$tmp"/*/used
sed 's/name = "beta";/& reserve = "59800M";/' "$tmp/c.conf" >"$tmp/tight.conf"
deck 4 tight replica test db
says err 'which a failover needs'
deck 0 tight replica test db --force --dry-run

round='guard finds that the service does not start, after removing what a dead guard has left'
echo broken | put /dev/alpha/root 0 1
lose_journal
deck 0 c backup create db
configure "checks = ( $port_check ); backups = ( { match = \"db\"; test_every = \"daily\"; } );"
deck 6 c alarms
says out 'restore test is overdue'
start_guard
until_true 120 grep -qse -b- "$tmp/alpha/doms/9" || fail 'no copy runs'
deck 0 c list
lacks out backup-test
# shellcheck disable=SC2046
kill -KILL $(pgrep -f "$tmp/c.conf")
ends 137
lose_journal
sed -i 's/test_every/test_wait = "2 s"; &/' "$tmp/c.conf"
start_guard
guard_says 'the test failed'
leaves_nothing
deck 6 c alarms
says out 'did not answer on port 5432 .*console ends: Failed to start PostgreSQL . login:'
deck 0 c backup list --json
says out '"tested": "FAILED.*"verdict": "failed: '

gives_way() { # TO-THIS-COMMAND...
	"$build/xendeck" -c "$tmp/c.conf" backup test db --on beta --wait 200 >"$tmp/manual" 2>&1 &
	manual=$!
	until_true 120 grep -qse -b- "$tmp/beta/doms/9" || fail 'no copy runs'
	"$@"
	wait $manual
	says manual 'gave way'
	leaves_nothing
}
round="an operator's test gives way to maintenance and to a failover"
gives_way deck 0 c maintenance beta on --yes
deck 0 c maintenance beta off --yes
gives_way tee "$tmp"/alpha/fail.{info,list} <<<'no answer'
kill "$pid"
ends 0
exit $bad
