#!/bin/bash
# replicate and replica choose for a mirrored VM.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

is_whole() { # PRIMARY-HOST
	local resource
	for resource in root data; do
		drbd_is "$1" $resource 'Primary/Secondary UpToDate/UpToDate Connected'
		sides_equal $resource
	done
}

mirror_db
round='a side that is down, and one that is detached'
at beta drbdadm down root
fail_disk beta data
guest_writes alpha root 3
guest_writes alpha data 3
cp /dev/alpha/xdrbd.100 "$tmp/in-use"
if exhaustive; then
	echo 95 >"$tmp/beta/used"
	deck 4 c replicate db --yes
	says err 'on beta is too full'
	rm "$tmp/beta/used"
	touch "$tmp/beta/idle.drbd-attach"
	deck 1 c replicate db --yes
	says err 'data stays detached'
	rm "$tmp/beta/idle.drbd-attach"
fi
deck 0 c replicate db --yes
is_whole alpha

round='a silent difference'
scribble /dev/beta/xdrbd.100 64 1
cp /dev/beta/xdrbd.100 "$tmp/other"
deck 0 c replicate db --verify --yes
says out 'repaired [0-9]+ KiB; both sides are equal'
same /dev/beta/xdrbd.100 "$tmp/in-use"
same /dev/beta/deleted.db-differed.*Z..root "$tmp/other"
prints 'difference +db: root on alpha and its mirror on beta' alarms || fail 'no alarm'
deck 0 c acknowledge difference db
deck 0 c purge db-differed --yes

round='alpha writes alone, and dies'
handler_answers alpha 4
cut_link
at beta 'drbdadm outdate root && drbdadm outdate data'
guest_writes alpha root 5
cp /dev/alpha/xdrbd.100 "$tmp/unseen"
power_off alpha
mend_link
touch "$tmp/beta/idle.drbd-primary"
deck 1 c task mirror_end token=1 cluster=c vm=db about=db source=beta side=/dev/beta/root \
    def_path=etc/db.cfg def_text=plain def_old_text="$(sed -z 's/\n/\\n/g' "$tmp/beta/etc/db.cfg")"
says err 'is not current on beta'
rm "$tmp/beta/idle.drbd-primary"
deck 4 c replica choose db --on beta --yes
says err 'confirm-down alpha'
deck 0 c replica choose db --on beta --confirm-down alpha --yes
says err 'They are outdated: it loses all'
drbd_is beta root 'Secondary/Unknown UpToDate/Outdated WFConnection'
at beta xl create etc/db.cfg
guest_writes beta root 32
cp /dev/beta/xdrbd.100 "$tmp/chosen"

round='alpha returns'
power_on alpha
deck 4 c replicate db --yes
says err 'split brain'
deck 4 c replica choose db --on alpha --yes
says err 'db runs on beta'
echo 1 lie >"$tmp/fault"
deck 1 c replica choose db --on beta --yes
says err 'nothing was discarded'
same /dev/alpha/xdrbd.100 "$tmp/unseen"
deck 0 c replica choose db --on beta --yes
is_whole beta
same /dev/alpha/xdrbd.100 "$tmp/chosen"
same /dev/alpha/deleted.db-lost.*Z..root "$tmp/unseen"
exhaustive || exit 0

round='a comparison that does nothing'
touch "$tmp/alpha/idle.drbd-verify"
deck 1 c replicate db --verify --yes
says err 'ended early'
rm "$tmp/alpha/idle.drbd-verify"

round='a difference that stays'
scribble /dev/alpha/xdrbd.100 64 1
touch "$tmp"/beta/idle.drbd-{disconnect,connect}
deck 1 c replicate db --verify --yes
says err 'differed again after a repair'
prints 'differed again' alarms || fail 'no alarm'
rm "$tmp"/beta/idle.drbd-*
deck 0 c replicate db --verify --yes
! prints 'differed again' alarms || fail 'the alarm stays'

round='the older side is chosen, without a split brain'
touch "$tmp/beta/drbd/large"
at alpha 'drbdadm disconnect root && drbdadm disconnect data'
guest_writes beta root 48
cp /dev/beta/xdrbd.100 "$tmp/newer"
deck 0 c kill db --yes
deck 0 c replica choose db --on alpha --yes
sides_equal root
same /dev/beta/xdrbd.100 "$tmp/chosen"
same /dev/beta/deleted.db-lost.*Z..root "$tmp/newer"

round='a host with a side does not leave'
deck 4 c host remove alpha --yes
says err 'unprotect db --mirror'
