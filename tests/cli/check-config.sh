#!/bin/bash
# config get, set and unset on real files, and a guard that follows them.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

cat >"$tmp/real.conf" <<'END'
# Two servers.
clusters = (
  {
    name = "c";   # the only one
    hosts = (
      { name = "a"; transport = "sim"; },  # rack 1
      @include "b.conf"
    );
  }
);
vms = (
  # Databases first.
  { match = "db*"; priority = 1; start_order = 2; }
);
simulator = { hosts = ( { name = "a"; }, { name = "b.example"; } );
  vms = ( { name = "db1"; host = "a"; } ); };
END
echo '{ name = "b.example"; transport = "sim"; } // rack 2' >"$tmp/b.conf"
ln -s real.conf "$tmp/c.conf"
chmod 640 "$tmp/real.conf"

is() { # KEY VALUE
	deck 0 c config get "$1"
	[ "$(cat "$tmp/out")" = "$2" ] || fail "not $2"
}
leaves_it() { # CODE ARGUMENTS...
	cat "$tmp"/{real,b}.conf >"$tmp/before"
	deck "$1" c "${@:2}"
	cat "$tmp"/{real,b}.conf | cmp -s - "$tmp/before" || fail 'the files changed'
}

round='only the lines concerned'
cp "$tmp/real.conf" "$tmp/first"
leaves_it 0 config set cluster.c.fence_delay 30s --dry-run
says err '^\+ fence_delay = "30s";'
deck 0 c config set cluster.c.fence_delay 30s
[ "$(diff "$tmp/first" "$tmp/real.conf")" = $'4a5\n>     fence_delay = "30s";' ] || fail 'other lines changed'
cmp -s "$tmp/first" "$tmp/real.conf.old" || fail 'the old file is lost'
[ -L "$tmp/c.conf" ] && [ "$(stat -c %a "$tmp"/real.conf{,.old} | uniq)" = 640 ] || fail 'the link or the mode is lost'
is cluster.c.fence_delay '30 s'
deck 0 c config unset cluster.c.fence_delay
cmp -s "$tmp/first" "$tmp/real.conf" || fail 'it is not as before'
deck 0 c host set b.example --reserve 1G
says b.conf 'reserve = "1G"; } // rack 2'
deck 0 c history
says out 'done +set cluster.c.fence_delay'

round='a shell command looks more often than the setting says'
deck 0 c config set refresh 3s
is refresh '3 s'

round='a narrower rule inherits'
deck 0 c config set vm.db1.description '"; } ); read_only = true; # \n'
is vm.db1.description '"; } ); read_only = true; # \n'
is vm.db1.start_order 2
cp "$tmp/real.conf" "$tmp/out"
in_order '"db1"' 'Databases first' '"db\*"'

round='as people write it'
for pair in '10 MB/s:10 MiB' '100 Mbit/s:12207 KiB' '1Gbps:122070 KiB' '50M:50 MiB' '8 Mb/s:976 KiB' '0:0 KiB'; do
	deck 0 c config set storage.backup_bandwidth "${pair%:*}"
	is storage.backup_bandwidth "${pair#*:}"
done
echo 'replicas = ( { match = "x"; to = "a"; every = "hourly"; } );' >>"$tmp/real.conf"
is replica.x.every '1 h'

round="a host's store after a change of address"
cp "$tmp/real.conf" "$tmp/moved.conf"
deck 0 moved host set a --address 192.0.2.1
deck 0 moved store add on-a --location ssh://root@192.0.2.1/srv/xendeck-backups/store
deck 0 moved host set a --reserve 2G
! grep -q 'old address' "$tmp/out" "$tmp/err" || fail 'it warns without a new address'
deck 0 moved host set a --address 192.0.2.2
cat "$tmp/err" >>"$tmp/out"
says out 'run: xendeck store set on-a --location ssh://root@192.0.2.2/srv/xendeck-backups/store$'

round='bad input loses nothing'
leaves_it 3 config set storage.backup_bandwidth '10 mb/s'
says err 'must be a rate'
leaves_it 3 config set cluster.c.max_fences 1 cluster.c.on_host_down sometimes
leaves_it 2 config set cluster.c.fence_dealy 30s
says err 'did you mean .fence_delay'
leaves_it 2 config set host.typo.port 22
leaves_it 2 config set vm.db1.description $'two\nlines'
leaves_it 2 config set vm.db1.description "$(printf %090000d 0)"
leaves_it 1 config unset vm.nobody --yes
leaves_it 4 config unset vm.db1
leaves_it 4 --read-only config set refresh 2s
leaves_it 1 config get host.nobody.port

round='what can lose something'
leaves_it 4 config set cluster.c.name z --yes
leaves_it 4 config set backup.db1.keep_daily 1
says err 'Pruning deletes'
sed 's|{ name = "a"; transport = "sim"; },|& { name = "gone"; address = "127.0.0.1"; port = 1; },|' "$tmp/real.conf" >"$tmp/gone.conf"
deck 4 gone config unset host.gone --yes
says err 'may run VMs'
sed -i 's/name = "db1";/& dormant = true;/' "$tmp/gone.conf"
deck 1 gone protection
says out 'it may run on gone'

round='a rule that would never be used'
echo 'backups = ( { match = "db?"; every = "daily"; }, { match = "db1"; },
  { match = "web"; cluster = "c"; } );' >>"$tmp/real.conf"
leaves_it 1 unprotect db1 --yes
says err 'backup.db\? comes first'
leaves_it 1 config set backup.web.every daily
says err 'backup.c/web comes first'
deck 0 c config unset backup.db1 --yes
deck 0 c config set 'backup.db*.every' weekly
deck 0 c info db1
says out '^backup .*daily'
deck 0 c config set refresh 3s vm.db1.start_order 3
deck 0 c history db1
says out 'set refresh and more'

round='a read-only file'
chmod 440 "$tmp/real.conf"
leaves_it 1 config set refresh 2s
says err 'is read-only'
says err '^\+ refresh = "2s";'
chmod 640 "$tmp/real.conf"

round='somebody else changes it under the question'
: >"$tmp/out"
# shellcheck disable=SC2094 # it waits for the question
{
	until_true 60 grep -q 'Type yes' "$tmp/out"
	echo 'mouse = false;' >>"$tmp/real.conf"
	echo yes
} | script -qec "$build/xendeck -c $tmp/c.conf config unset vm.db1" /dev/null >"$tmp/out" && fail 'it succeeded'
says out 'has changed since xendeck read it'
is vm.db1.priority 1
is mouse false

round='guard follows'
logs() { until_true 60 grep -q "$1" "$tmp/log" || fail "guard did not log: $1"; }
XENDECK_CLOCK+=' speed=1' setsid "$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/log" 2>&1 &
pid=$!
logs 'no automatic failover'
sed 's/name = "c";/& on_host_down = "auto";/' "$tmp/real.conf" >"$tmp/other.conf"
# shellcheck disable=SC2317 # until_true calls it
is_seen() { deck 6 other guard status && ! grep -q 'guard is not running' "$tmp/out"; }
pause=0.4 until_true 60 is_seen || fail 'the journal has no sign of guard'
says out 'guard runs without on_host_down'
deck 4 c config set cluster.c.on_host_down auto --yes
deck 4 c cluster set c --on-host-down auto --yes
says err 'could cut the power of the wrong host'
deck 0 c cluster set c --on-host-down auto --unverified
says err 'a has no fence device yet'
logs 'HA not armed.*fence'
echo 'nonsense = 1;' >>"$tmp/real.conf"
logs 'keeping the old configuration: .*nonsense'
kill -HUP "$pid"
logs 'keeping the old one'
sed -i /nonsense/d "$tmp/real.conf"
deck 0 c config set fence.a.agent fence_a fence.b.example.agent fence_b
logs 'HA armed'
[ "$(grep -c 'keeping the old one' "$tmp/log")" = 1 ] || fail 'it read the bad file again and again'
deck 0 c config set read_only true --yes
logs 'guard only monitors'
kill "$pid"
ends 0
exit $bad
