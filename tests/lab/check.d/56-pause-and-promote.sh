# shellcheck shell=bash disable=SC2034,SC2154
# A running guest with two disks: the pause, its limit, and a failover. KIND is thin or zfs.
guests=check-local kind=${KIND:-thin}
cleanup() {
	ha_done
	lab down
	lab up --fresh alpha beta
}
dir=$(directory_of "$kind")
sum_of() { on beta "dd if=\$(echo $dir/$1) bs=1M skip=20 count=4 iflag=direct status=none | cksum"; }

pool_ready alpha "$kind" &
preparing=$!
pool_ready beta "$kind"
wait "$preparing"
xendeck_ready
ha_ready ''
echo 'pools = ( { type = "zfs"; location = "tank"; } );' >>"$conf"
for d in one two; do
	if [ "$kind" = zfs ]; then on alpha "zfs create -s -V 32M tank/$d; udevadm settle"; else on alpha "lvcreate -qq -V 32M -T vgl/pool -n $d"; fi
done
check "a guest writes to two disks" writer_start alpha check-local 10.77.0.141 pvh "$dir"/{one,two}
check "it is replicated" ends 0 'on beta$' xd replicate check-local --to beta
if [ "$kind" = thin ]; then
	echo 'storage = { max_pause = "1 s"; };' >>"$conf"
	check "the limit ends a round" ends 1 'raise max_pause' xd replicate check-local
	sed -i '$d' "$conf"
fi
replicated=$(eventually 120 seen)
check "and again, by its changes" ends 0 'on beta$' xd replicate check-local
if [ "$kind" = zfs ]; then
	check "an idle replica has written nothing" says '^0$' on beta 'zpool sync; zfs get -Hpo value written tank/replica.check-local..one'
	fill beta "$dir/replica.check-local..two"
fi
lab power alpha off
check "it fails over" ends 0 '1 VM started' xd failover alpha --yes
for d in one two; do check "$d has every record" has_records beta "$dir/$d" "$replicated"; done
check "and no stray write" [ "$(sum_of two)" = "$(head -c 4M /dev/zero | cksum)" ]
python3 - "$tmp/state/xendeck/journal.db" <<'END'
import sqlite3, sys
for ms, text in sqlite3.connect(sys.argv[1]).execute("SELECT ended_ms - began_ms, outcome FROM step WHERE began_ms ORDER BY began_ms"):
    print(f"# {ms} ms: {text}")
END
print_xl_create beta
