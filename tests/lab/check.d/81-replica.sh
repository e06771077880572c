# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: two hosts without a shared disk. Guard replicates a writing guest,
# fails it over to its replica, and turns replication round. Backups read its changes.
# POOLS names the kinds of pool on alpha and beta; by default "thin zfs".
guests=check-local
read -r alpha_kind beta_kind <<<"${POOLS:-thin zfs}"
cleanup() {
	ha_done
	lab down
	lab up --fresh alpha beta
}

sent_changes() { xd history --rounds --json | grep -qE "sent [0-9.]+[KM] to the replica of check-local on $1\""; }
rounds() { xd history --rounds --json | grep -cE 'sent [0-9.]+[KM] to the replica of check-local on beta"'; }
has_more_rounds() { [ "$(rounds)" -gt "$1" ]; }
is_backed_up() { # HOST DIRECTORY: the newest backup equals its snapshot
	rm -f "$tmp/image"
	xd backup extract check-local --to "$tmp/image" &&
	    [ "$(cksum <"$tmp/image")" = "$(on "$1" "dd if=\$(echo $2/xdbase.*) iflag=direct bs=1M status=none | cksum")" ]
}

pool_ready alpha "$alpha_kind" &
preparing=$!
pool_ready beta "$beta_kind"
wait "$preparing"
here=$(directory_of "$alpha_kind") there=$(directory_of "$beta_kind")
xendeck_ready
ha_ready 'on_host_down = "auto"; max_downtime = "120 s";'
cat >>"$conf" <<'END'
pools = ( { type = "zfs"; location = "tank"; } );
replicas = ( { match = "check-local"; to = [ "beta" ]; every = "1 min"; max_loss = "10 min"; verify_every = "10 min"; } );
END
if [ "$alpha_kind" = zfs ]; then on alpha 'zfs create -s -V 32M tank/local; udevadm settle'; else on alpha 'lvcreate -qq -V 32M -T vgl/pool -n local'; fi
fill alpha "$here/local"
check "a guest writes to a local disk" writer_start alpha check-local 10.77.0.141 pvh "$here/local"
on alpha sync
check "it is replicated" ends 0 'sent .* to the replica of check-local on beta' xd replicate check-local
check "the replica has no name to start by" on beta "[ ! -e $there/local ] && [ ! -e /etc/xen/check-local.cfg ]"
check "it is backed up" ends 0 'read all of xvda' xd backup create check-local
check "and again, by its changes" ends 0 'read the changed [0-9]+M' xd backup create check-local
check "which gives the whole disk" is_backed_up alpha "$here"

replicated=$(seen)
guard_start
check "guard sends the changes" eventually 400 has_more_rounds "$(rounds)"
check "and counts on the replica" eventually 200 ends 0 'check-local \(from its replica of .* old\) would restart' xd guard status
lost=$(seen)
lab power alpha off
check "alpha loses power" guard_says 'fail over alpha: 1 VM started'
check "it runs on beta" guest_runs beta check-local
check "with every record up to the replica's time" has_records beta "$there/local" "$replicated"
guard_stop
echo "$replicated" >"$tmp/seen-10.77.0.141"
check "it writes on" writer_resume beta check-local 10.77.0.141
check "it is backed up there" ends 0 'read all of xvda' xd backup create check-local
check "and again, by its changes" ends 0 'read the changed [0-9]+M' xd backup create check-local
check "which gives the whole disk" is_backed_up beta "$there"

lab up alpha
pool_ready alpha "$alpha_kind"
agent_to alpha
guard_start
check "guard turns replication round" guard_says 'Replicated check-local to alpha'
check "by the difference" sent_changes alpha
guard_stop
check "the old copy cannot start" on alpha "[ ! -e $here/local ] && [ ! -e /etc/xen/check-local.cfg ]"
check "its lost records are kept" has_records alpha "\$(echo $here/deleted.check-local-lost.*Z..local)" "$lost"
check "it fails back live" ends 0 'old disks on beta are its replica' xd migrate check-local --to alpha --yes
check "and runs once" only_on alpha beta check-local
check "with every record" records_whole 10.77.0.141 alpha "$here/local"
check "the replica follows, and agrees" ends 0 'to the replica of check-local on beta$' xd replicate check-local --verify
check "the kept records are purged" ends 0 . xd purge check-local-lost --yes
check "the replica is deleted" ends 0 . xd replica delete check-local --yes
check "with its snapshots" not says 'xdrep|xdtmp|replica' on beta "ls $there/ 2>&1; zfs list -t all 2>&1; true"
