#!/bin/bash
# tier: all
# Guard's rounds and backups go on beside first copies, a slow backup and a store that hangs.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# They hang until the check ends.
touch "$tmp/hold"
install /dev/fd/0 "$tmp/hang" <<EOF
#!/bin/sh
touch "$tmp/\$1.hangs"
while [ -e "$tmp/hold" ]; do sleep 1; done
EOF
install /dev/fd/0 "$tmp/rsh" <<EOF
#!/bin/sh
case "\$*" in *serve*) exec "$tmp/hang" store ;; esac
EOF
export BORG_RSH=$tmp/rsh
for vm in big1 big2 slow late; do
	guest alpha $vm
	echo "disk = [ '/dev/alpha/$vm,raw,xvda,rw' ]" >>"$tmp/alpha/etc/$vm.cfg"
	scribble /dev/alpha/$vm 0 4096
done
mv "$tmp/alpha/etc/late.cfg" "$tmp"
mkdir "$tmp/bin"
install /dev/fd/0 "$tmp/bin/borg" <<EOF
#!/bin/sh
case "\$*" in *init*/slow*) "$tmp/hang" backup ;; esac
exec $(command -v borg) "\$@"
EOF
PATH=$tmp/bin:$PATH
deck 0 c replicate db --to beta
configure 'replicas = ( { match = "db"; to = [ "beta" ]; every = "10 s"; max_loss = "1 h"; },
        { match = "big*"; to = [ "beta" ]; bandwidth = "64K"; } );
    stores = ( { name = "vault"; location = "ssh://127.0.0.1:'"$port"'/srv/xen"; } );
    backups = ( { match = "db"; test_every = "daily"; stores = [ "vault" ]; },
        { match = "slow"; every = "daily"; }, { match = "late"; every = "daily"; } );'
XENDECK_CLOCK+=' stretch=1' setsid "$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/log" 2>&1 &
pid=$!
for sign in "$tmp"/{store,backup}.hangs /dev/beta/replica.{big1..big1,big2..big2}; do
	pause=1 until_true 120 test -e "$sign" || fail "no $sign: $(cat "$tmp/log")"
done
mv "$tmp/late.cfg" "$tmp/alpha/etc"

round='rounds'
for _ in 1 2; do # the first may have begun earlier
	scribble /dev/alpha/root 0 16
	pause=1 until_true 90 cmp -s /dev/{alpha/,beta/replica.db..}root || fail "no round: $(cat "$tmp/log")"
done

round='backups'
pause=1 until_true 150 grep -q 'alpha: scheduled backups: 16M' "$tmp/log" || fail "no backup: $(cat "$tmp/log")"
lacks log '(backup|test) is overdue'
deck 0 c protection
says out '^slow +no'
says out '^late +yes'

# The first copies would go on for minutes. A successor takes over guard's jobs.
kill -KILL "$pid"
wait "$pid" 2>/dev/null || true
rm "$tmp/hold"
while read -r run; do
	[ -e "${run%.pid}.rc" ] || kill -- "-$(cat "$run")" 2>/dev/null || true
done < <(find "$tmp/state" -name '*.pid')
is_idle() { ! pgrep -f "$tmp/c.conf (carry-on|task)" >/dev/null; }
pause=1 until_true 120 is_idle || fail 'the cancelled jobs do not end'
exit $bad
