#!/bin/bash
# The mock of DRBD refuses and loses what the real one does, as the checks of mirrors rely on that.
# tier: all
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

refuses() { # CODE REGEX HOST COMMAND...
	name=${*:3}
	at "${@:3}" >"$tmp/out" 2>"$tmp/err"
	[ $? = "$1" ] || fail "the exit code is not $1"
	says err "$2"
}
healthy='Primary/Secondary UpToDate/UpToDate Connected'

mirror_db
drbd_is alpha root "$healthy"
guest_writes alpha root 3
sides_equal root
refuses 11 'Multiple primaries' beta drbdadm primary root
refuses 3 'block-drbd add' beta xl create etc/db.cfg
refuses 11 'held open' alpha drbdadm down root
refuses 1 drbd100 beta cat /dev/drbd100
refuses 5 'in use' beta lvremove -qq -y /dev/beta/xdrbd.100
refuses 20 'Unknown command' alpha drbdadm primary --gently root

round='a cut link'
cut_link
drbd_is alpha root 'Primary/Unknown UpToDate/DUnknown WFConnection frozen'
! guest_writes alpha root 0 2>/dev/null || fail 'a frozen disk takes a write'
refuses 17 UpToDate alpha drbdadm outdate root
at beta drbdadm outdate root
handler_answers alpha 4
guest_writes alpha root 40
! cmp -s /dev/{alpha,beta}/xdrbd.100 || fail 'a write has crossed it'
refuses 17 UpToDate beta drbdadm primary root
hold_resync
mend_link
drbd_is beta root 'Secondary/Primary Inconsistent/UpToDate SyncTarget'
finish_resync
sides_equal root

round='a split brain'
split_brain root
drbd_is beta root 'Secondary/Unknown UpToDate/Outdated StandAlone'
at beta drbdadm connect --discard-my-data root
at alpha drbdadm connect root
drbd_is alpha root "$healthy"
sides_equal root

round='a write below DRBD'
scribble /dev/beta/xdrbd.100 100 1
at alpha 'drbdadm verify root && drbdsetup events2 --now --statistics root' >"$tmp/out"
says out 'out-of-sync:64 '
at alpha 'drbdadm disconnect root && drbdadm connect root'
sides_equal root

round='both lose power'
at alpha xl destroy "$(at alpha xl domid db)"
drbd_is alpha root 'Secondary/Secondary UpToDate/UpToDate Connected'
power_off alpha
power_off beta
power_on alpha
drbd_is alpha root 'Secondary/Unknown Consistent/DUnknown WFConnection'
handler_answers alpha 1
refuses 17 UpToDate alpha drbdadm primary root
power_on beta
at beta xl create etc/db.cfg
drbd_is beta root "$healthy"
