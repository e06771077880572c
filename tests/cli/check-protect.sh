#!/bin/bash
# From two bare hosts to a protected VM, with a real guard, and back.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

cat >"$tmp/agent" <<'END'
#!/bin/sh
input=$(cat)
case $input in *action=status*) ;; *) touch "$0.switched" ;; esac
case $input in *'password= s3cr"et $x'*) ;; *) echo 'ERROR: login failed' >&2 && exit 1 ;; esac
case $input in
*plug=other*) echo 'Status: OFF' && exit 2 ;;
*plug=hangs*) exec sleep 30 ;;
esac
echo 'Status: ON'
END
chmod +x "$tmp/agent"
# shellcheck disable=SC2016 # it must stay text
password=' s3cr"et $x'
add_fence() { deck "$1" c fence add "$2" --agent "$tmp/agent" --password --plug "${@:3}" <<<"$password"; } # CODE HOST PLUG
gap() { deck 0 c protection && says out "^db +no .*$1"; }
# shellcheck disable=SC2317 # until_true calls it
is_protected() { "$build/xendeck" -c "$tmp/c.conf" protection >"$tmp/out" && grep -q '^db  *yes' "$tmp/out"; }

round='without guard, protect makes the first copies'
gap 'no backup schedule; no other host .* xendeck protect db --backup daily; xendeck protect db --replica auto'
deck 0 c list is:unprotected
says out '^db '
deck 0 c list 'backup>1d'
says out '^db '
scribble /dev/alpha/root 0 16
deck 2 c protect db --replica alpha --yes
deck 2 c protect db --replica beta --every 5m --max-loss 5m --yes
deck 3 c protect db --backup daily --at 25:00 --yes
lacks c.conf match
deck 0 c protect 'd*' --backup daily --keep-daily 14 --replica auto --every 10s --max-loss 1h --priority 1 --yes
says err 'Back up db daily at 02:30.* 14 daily'
says err 'No guard runs.*systemctl enable --now xendeck-guard'
same /dev/{alpha/,beta/replica.db..}root
deck 0 c list 'backup<1h'
says out '^db '
deck 0 c info db
in_order '^backup .* ago, daily at 02:30$' '^failover +to beta, manual, from a replica .* old' '^disks +xvda 12M in .*local'
gap 'alpha has no fence device'

round='only a device that works is saved'
password=wrong add_fence 1 alpha 1
says err 'login failed'
add_fence 1 alpha other
says err 'reports off, but the host is up'
add_fence 1 alpha hangs --timeout 1s
says err 'timed out'
add_fence 0 alpha 1 --dry-run --yes
lacks c.conf fence
[ -z "$(find "$tmp" -name '*.password')" ] || fail 'a password is left'
add_fence 0 alpha 1
add_fence 0 alpha 1 --option power_wait=9 --option ssl_insecure=1
add_fence 0 alpha 1 --option ssl_insecure=0
says c.conf 'power_wait=9'
lacks c.conf ssl_insecure
[ "$(grep -o 'plug=1' "$tmp/c.conf" | wc -l)" = 1 ] || fail 'a new login has added a device'
add_fence 4 beta 1
add_fence 0 beta 2
[ "$(stat -c %a "$tmp"/*.password | uniq)" = 600 ] || fail 'a password is not private'
! grep -rq s3cr "$tmp"/{c.conf,out,err,state} || fail 'the password has leaked'
[ ! -e "$tmp/agent.switched" ] || fail 'the test switched the power'
gap 'failover is manual'

exhaustive || exit 0

round='guard is missing'
deck 0 c cluster set c --on-host-down auto --unverified
gap 'guard is not running'

round='guard renews its notice while the storage is listed'
install /dev/fd/0 "$tmp/guard-until" <<END
#!/usr/bin/python3 -IS
import sqlite3, sys
with sqlite3.connect("$tmp/state/xendeck/journal.db", 60) as db:
    db.execute("REPLACE INTO ready VALUES (?, ?, '', 1)", ("notice\\tguard\\tc\\t", int(sys.argv[1])))
END
mv "$tmp/alpha/bin/vgs" "$tmp/vgs"
install /dev/fd/0 "$tmp/alpha/bin/vgs" <<END
#!/bin/sh
sleep 3 && $tmp/guard-until 4000000000000 && exec $tmp/vgs "\$@"
END
deck 0 c protection
lacks out 'guard is not running'
mv "$tmp/vgs" "$tmp/alpha/bin"
"$tmp/guard-until" 1
gap 'guard is not running'

round='with guard'
setsid "$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/log" 2>&1 &
pid=$!
pause=1 until_true 120 is_protected || fail "it is not protected: $(tail -n 5 "$tmp/log")"
sed 's/name = "beta";/& reserve = "100 GiB";/' "$tmp/c.conf" >"$tmp/full.conf"
deck 0 full list is:Unprotected
says out '^db '
deck 0 c metrics
says out '^xendeck_vm_protected.*vm="db".* 1$'
deck 0 c unprotect db --yes
gap 'no backup schedule; nothing keeps its replica current'
deck 0 c protect db --replica beta --every 10s --yes
says err 'Guard starts the copies'
scribble /dev/alpha/root 0 16
until_true 120 cmp -s /dev/{alpha/,beta/replica.db..}root || fail 'guard does not replicate'
deck 0 c unprotect db --yes

round='a reload waits for a job, but the rules do not'
logs() { until_true 120 grep -q "$1" "$tmp/log" || fail "guard did not log: $1"; }
deck 0 c config set backup.db.every 10s backup.db.thaw true \
    backup.db.freeze "touch $tmp/frozen; until [ -e $tmp/go ]; do sleep 1; done"
until_true 120 test -e "$tmp/frozen" || fail 'no backup began'
deck 0 c config set mouse false backup.db.every 0s cluster.c.on_host_down nothing
logs 'no automatic failover'
[ "$(grep -c 'configuration loaded' "$tmp/log")" = 1 ] || fail 'it has reloaded'
touch "$tmp/go"
until_true 120 awk '/configuration loaded/ { n++ } END { exit n != 2 }' "$tmp/log" || fail 'it did not reload'
kill "$pid"
ends 0

deck 4 c config unset host.alpha --yes
says err 'alpha has VMs'

round='its history'
deck 0 c snapshot db pre --yes
deck 0 c backup create db
deck 0 c info db
says out '^snapshots +pre, .* old$'
deck 0 c history db --since yesterday --by "$(id -un)"
in_order ' protect db' ' unprotect db' ' snapshot db as pre' ' back up db'
deck 0 c history db --by nobody
silent out
deck 0 c history db --day 2020-01-01
silent out

round='a restore stops and restarts it'
keep_state alpha saved
scribble /dev/alpha/data 0 16
deck 4 c backup restore db --yes
says err '--stop'
deck 0 c backup restore db --disk xvdb --stop --yes
same /dev/alpha/data "$tmp/was/saved/data"
[ "$(count alpha 'begin shutdown') $(domains alpha)" = '1 db -b----,' ] || fail "alpha has $(domains alpha)"

round='only backups that can be found count'
deck 0 c protect db --backup daily --yes
deck 0 c config set storage.backup_store "$tmp/elsewhere" --yes
gap 'its last backup is in another store'
deck 0 c backup create db
deck 0 c backup list db --json
deck 0 c backup delete db --backup "$(sed -n 's/.*"backup": "\([^"]*\)".*/\1/p' "$tmp/out")" --yes
gap 'never .*overdue'
exit $bad
