#!/bin/bash
# Snapshots on local thin pools: they are of one instant, wait for a VM that is away,
# and outlast rollbacks.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

write() { scribble "/dev/$1/root" 0 1 && scribble "/dev/$1/data" 0 1 && keep_state "$@"; } # HOST NAME
is_at() { same {/dev/alpha,"$tmp/was/$1"}/root && same {/dev/alpha,"$tmp/was/$1"}/data; }
roll_back() {
	deck 0 c snapshot rollback db "$1" --stop --yes
	is_at "$1"
}

write alpha one
deck 0 c snapshot db one --yes
says out 'paused db for'
write alpha later
deck 0 c replicate db --to beta
deck 0 c maintenance alpha on --dry-run
says out 'snapshots stay on alpha'
roll_back one
says out 'sent 128K to the replica of db on beta$'
same /dev/{alpha/,beta/replica.db..}root
same /dev/alpha/deleted.db-undone.*Z..root "$tmp/was/later/root"
deck 0 c snapshot list db
says out '^db +one +[0-9]+[sm].* alpha +ready +(root,data|data,root)$'

round='a second snapshot'
write alpha two
deck 0 c snapshot db two --yes
write alpha later
roll_back two
deck 0 c purge --all --yes
deck 0 c replicate db --to beta
same /dev/{alpha/,beta/replica.db..}root

round='away'
deck 0 c move db --to beta --yes
lose_journal
write beta away
deck 0 c replicate db --to alpha
deck 0 c snapshot list db
says out '^db +two .* alpha +VM is away'
deck 4 c snapshot rollback db one --stop --yes
says err 'xendeck migrate db --to alpha'
deck 1 c snapshot db one --yes
says err 'already exists on alpha'
deck 0 c move db --to alpha --yes
is_at away
lacks alpha/etc/db.cfg xendeck_snapshots
roll_back one
roll_back two
exhaustive || exit 0

round='a fault leaves no half'
before=$(volumes alpha)
for fault in '2 fail' '2 lie' '4 fail'; do
	echo "$fault" >"$tmp/fault"
	deck 1 c snapshot db half --yes
	has_volumes alpha "$before"
done
[ "$(domains alpha)" = 'db -b----,' ] || fail "alpha has $(domains alpha)"
for fault in '2 lie' '4 fail' '6 fail'; do
	echo "$fault" >"$tmp/fault"
	deck 1 c snapshot rollback db one --stop --yes
	is_at two
	[ "$(domains alpha)" = 'db -b----,' ] || fail 'db has not come back'
done

round='away without a replica'
deck 0 c replica delete db --yes
deck 0 c move db --to beta --with-disks --yes
deck 0 c purge --all --yes
deck 4 c volume create root 4M --on alpha --yes
says err 'a snapshot of db needs the name'
deck 0 c snapshot delete db two --yes
has_volumes alpha 'snap.one..data snap.one..root'
stop_all beta
deck 0 c delete db --yes
has_volumes alpha 'deleted.db-deleted.TIME..snap.one..data deleted.db-deleted.TIME..snap.one..root'
deck 0 c undelete db --yes
deck 0 c start db --yes
deck 0 c move db --to alpha --with-disks --yes
roll_back one

round='the other hosts of a shared group give up the disk'
# shellcheck disable=SC2016 # the mock expands them
printf '#!/bin/sh\necho "$*" >>"$FAKE/lvchange"\n' | install /dev/fd/0 "$tmp/alpha/bin/lvchange"
deck 0 c task snapshot_vm token=0000000f host=alpha $'peers=/dev/alpha\talpha beta' vm=db new=yes \
    snap_of=/dev/alpha/root snap=/dev/alpha/xdtmp.0000000f..root
says beta/lvchange ' -an /dev/alpha/root'
exit $bad
