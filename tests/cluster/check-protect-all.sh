#!/bin/bash
# protect --all gives a pair a store on each host, and covers a later VM. Guard's
# host loses power while it writes to its peer's store. The survivor must then
# back that VM up, and restore it.
# shellcheck source=tests/cluster/rig.sh disable=SC2317
. "$(dirname "$0")/rig.sh"

is_protected() { deck protection db | grep -E '^db +yes'; }
lacks_store() { deck protection db | grep 'store on beta is missing'; }
is_in_both_stores() { [ "$(deck backup list db | grep -oE 'on-(alpha|beta)' | sort -u | wc -l)" = 2 ]; }

# From now on, borg on alpha never sees the end of its input, and waits with its lock.
stall_backups() {
	on alpha install /dev/stdin /usr/local/bin/borg <<-'END'
		#!/bin/sh
		case " $* " in
		*' create '*) { cat && touch /xen/stalled && sleep 1000; } | /usr/bin/borg "$@" ;;
		*) exec /usr/bin/borg "$@" ;;
		esac
	END
}

boot alpha beta
enable_ha
must has_guard alpha
deck protect --all --yes 2>&1 | grep 'needs at least 1G' || fail 'it takes a store that is too small for borg'
for host in alpha beta; do echo $((4 * 1024 * 1024)) >$R/xen/$host/pool-kb; done
must deck protect --all --yes

say 'a new VM'
vm db alpha thin
must cp $R/alpha/vg0/db $R/db.first
pause=20 must wait_for 400 is_protected
must wait_slowly 200 is_in_both_stores
must wait_slowly 200 deck status
must wait_for 200 is_idle alpha # a job that fails would put the next backup off

say 'beta loses its store'
must on beta umount -l /srv/xendeck-backups
must rm -r $R/xen/beta/backups $R/beta/vg0/xendeck-backups
must wait_slowly 100 lacks_store
must deck protect --all --yes
pause=20 must wait_for 400 is_protected
test -e $R/xen/beta/backups/store/c/db/config || fail 'the empty store counts as a backup'
must wait_slowly 200 is_in_both_stores
first=$(deck backup list db --store on-beta | grep -oE '[0-9]{8}T[0-9]{6}Z')
must deck protect --all --yes # again, which must keep the backups

say 'power cut in a backup'
must stall_backups
deck backup create db --store on-beta --full &
must wait_for 200 test -e $R/xen/stalled
must wait_for 60 test -e $R/xen/beta/backups/store/c/db/lock.exclusive
power_off alpha
must wait_for 300 runs db beta

say 'on the survivor'
deck status
[ $? = 6 ] || fail 'status shows no problem'
must dd if=/dev/urandom of=$R/beta/vg0/db bs=64K count=1 conv=notrunc status=none
must cp $R/beta/vg0/db $R/db.second
pause=20 must wait_for 400 deck backup create db --store on-beta
must deck shutdown db --yes
must deck backup restore db --backup "$first" --yes
cmp $R/db.first $R/beta/vg0/db || unsafe 'the backup from before the power cut differs'
must deck backup restore db --yes
cmp $R/db.second $R/beta/vg0/db || unsafe "the survivor's backup differs"
must deck start db --confirm-down db --yes # as the refusal of a plain start advises
runs_only db beta || fail 'db does not run on beta alone'
finish
