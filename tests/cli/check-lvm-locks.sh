#!/bin/bash
# A thick volume is being grown on a third host, and zeroing its new part takes long
# (about 90 minutes for 1 TiB on hard disks). Meanwhile alpha fails. The failover of its
# VM to the replica on beta has nothing to do with that volume, and must not wait for it.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

unserve
world gamma
mkdir /dev/gamma
truncate -s 4M /dev/gamma/{archive,other}
bin=$tmp/alpha/bin
mv "$bin/lvs" "$tmp/lvs"
cat >"$bin/lvs" <<X
#!/bin/sh
[ "\${FAKE##*/}" = gamma ] || exec "$tmp/lvs" "\$@"
case \$* in *vg_name,lv_name*) "$tmp/lvs" "\$@" | sed '/|twi/d; s/Vwi-a-tz--|pool|50/-wi-a-----||/' ;; *) echo ;; esac
X
printf '#!/bin/sh\n: >%s/zeroing\nwhile [ -e %s/zeroing ]; do sleep 0.2; done\n' "$tmp" "$tmp" >"$bin/blkdiscard"
sed -i 's/free=0/free=1048576/' "$(cp tests/fixtures/storage/thin "$tmp/vgs" && echo "$tmp/vgs")"
ln -sf "$tmp/vgs" "$bin/vgs"
chmod +x "$bin"/{lvs,blkdiscard}
serve_env="HEALTH_ROOT=/nonexistent XENDOM_CONFIG=/nonexistent" serve alpha beta gamma
three() { echo "clusters = ( { name = \"c\"; migration = \"console\"; hosts = ( $(port=$1 hosts alpha), $(hosts beta gamma) ); } );"; }
three "$port" >"$tmp/c.conf"
three 1 >"$tmp/down.conf"
at_end() { rm -f "$tmp/zeroing"; wait $growing $failing $waiting; unserve; }
growing='' failing='' waiting=''
can_fail_over() { "$build/xendeck" -c "$tmp/down.conf" failover alpha --confirm-down alpha --dry-run >/dev/null 2>&1; }
runs_on_beta() { [ "$(domains beta)" = 'db -b----,' ]; }

deck 0 c replicate db --to beta
begin -c "$tmp/c.conf" guard # it notes what runs on alpha
pause=0.5 until_true 20 can_fail_over || fail 'no failover is possible'
kill "$pid"
ends 0

"$build/xendeck" -c "$tmp/c.conf" volume resize /dev/gamma/archive 8M --yes >"$tmp/err" 2>&1 &
growing=$!
until_true 60 test -e "$tmp/zeroing" || fail 'the volume is not zeroed'
rm "$tmp"/alpha/doms/*
"$build/xendeck" -c "$tmp/down.conf" failover alpha --confirm-down alpha --yes >"$tmp/out" 2>&1 &
failing=$!
name=failover
until_true 60 runs_on_beta || fail 'db is still down'

# The same pool is free too. Only a change of that volume waits, and says so.
wait $failing
deck 0 down volume rename /dev/gamma/other renamed --yes
name='a step on the growing volume'
"$build/xendeck" -c "$tmp/c.conf" task remove host=gamma path=/dev/gamma/archive >"$tmp/out" 2>&1 &
waiting=$!
until_true 60 grep -q 'another job is changing /dev/gamma/archive on gamma' "$tmp/out" || fail 'it does not tell'
[ -e /dev/gamma/archive ] || fail 'it does not wait'
rm "$tmp/zeroing"
wait $waiting || fail 'it does not go on'
[ ! -e /dev/gamma/archive ] || fail 'it has removed nothing'

# A merge holds its volume's lock too, and the step leaves no file of it behind.
ln -s /bin/true "$bin/lvchange"
printf '#!/bin/sh\nrm /dev/beta/snap.a..spare\n' | install /dev/fd/0 "$bin/lvconvert"
truncate -s 4M /dev/beta/spare
deck 0 down volume snapshot /dev/beta/spare a --yes
"$build/xendeck" -c "$tmp/c.conf" task rollback host=beta path=/dev/beta/spare snapshot=/dev/beta/snap.a..spare >"$tmp/out"
says out 'rolled /dev/beta/spare back'
locks=$(ls /run/xendeck-locks)
[[ $locks == *pool.beta* && $locks != *volume.* ]] || fail "wrong locks are left: $locks"
exit $bad
