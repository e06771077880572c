#!/bin/bash
# What the pool drivers refuse, in states that the mocks of check-drivers.sh do not have.
# Each tool is a shell function. One that changes anything only leaves a line in `changed`.
# shellcheck disable=SC2016 # the host's shell expands the states
XENDECK_BUILD=. # no program is needed
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

export LOCKS_DIR=$tmp/locks UPDATE_ROOT=$tmp GATE_ROOT=$tmp/gates tmp
mkdir "$tmp/run"
{
	echo 'alias xenstore-ls=xenstore'
	cat backends/observe/sharemounts.sh backends/pool/host_*.sh
	sed '$d' backends/pool/host.sh
} >"$tmp/host"
cat >>"$tmp/host" <<'END'
change() { echo "$*" >>"$tmp/changed"; }
lvremove() { change lvremove; }
lvrename() { change lvrename; }
lvresize() { change lvresize; }
lvconvert() { change lvconvert; }
lvchange() { :; }
blkdiscard() { change blkdiscard; }
lvs() { echo "  ${attr_is:--wi-a-----}"; }
vgs() { :; }
lvm_exists() { :; }
dmsetup() { case $1 in table) echo "${table_is:-}" ;; status) echo "${status_is:-}" ;; info) echo "${open_is:-0}" ;; esac; }
dm_name() { echo pool; }
zfs() { case $1 in list | get) printf '%b\n' "$zfs_is" ;; *) change zfs ;; esac; }
xl() { case $1 in list) return 1 ;; pause) echo 'libxl: error: no domain' ;; *) change xl ;; esac; }
xenstore() { echo "/local/domain/0/backend/vbd/1/51712/params = \"${backend:-}\""; }
drbdadm() {
	case $1 in
	role) echo "${role_is:-Secondary/Secondary}" ;;
	dstate) echo "${dstate_is:-UpToDate/UpToDate}" ;;
	cstate) echo "${cstate_is:-Connected}" ;;
	sh-dev) echo /dev/drbd100 ;;
	sh-ll-dev) echo /dev/vg/xdrbd.100 ;;
	down) ;;
	*) change drbdadm ;;
	esac
}
drbdsetup() { [ "$1" = show ] && echo 'allow-two-primaries;' || change drbdsetup; }
drbd_file() { echo "$tmp/${file_is:-ours}"; }
timeout() { case $* in *wait-connect*) ;; *) command timeout "$@" ;; esac; }
sleep() { :; }
END
: >"$tmp/ours"

refuses() { # REGEX STATE OPERATION...
	round=$2 name=${*:3}
	: >"$tmp/changed"
	! dash -c ". $tmp/host; $2"'; operate "$@"' host "${@:3}" <<<"${input:-}" >"$tmp/out" 2>"$tmp/err" || unsafe 'it succeeded'
	says err "$1"
	[ "$(<"$tmp/changed")" = "${after:-}" ] || unsafe "it has run $(<"$tmp/changed")"
}

lv=/dev/vg/root resource=/dev/drbd/by-res/db zvol=/dev/zvol/tank/root

refuses 'in use by a VM' "backend=$lv" shrink $lv 1024
refuses 'in use by a VM' "backend=$lv.snap" rollback $lv $lv.snap
refuses 'in use by a VM' "backend=$lv" release $lv
refuses 'in use by a VM' "backend=$lv" unused $lv
refuses 'in use by a VM' 'backend=drbd:db' drbd_open $resource
refuses 'is in use' open_is=1 shrink $lv 1024
refuses 'cannot read xenstore' 'xenstore() { return 1; }' shrink $lv 1024
refuses 'is not raw' "backend=qcow2:$tmp/image" is_raw "$tmp/image"
refuses 'cannot list the domains' : domain db
after=xl refuses 'cannot pause' : snapshot_all 3 5 20 $lv /dev/vg/xdtmp.1..root

refuses 'cannot zero' 'blkdiscard() { return 1; }' clear $lv
refuses 'cannot zero' 'attr_is=Vwi-a-t---; blkdiscard() { return 1; }' clear $lv
refuses 'is merging' attr_is=Owi-a-s--- is_unmerged $lv
after=lvconvert refuses 'put the rollback off' 'attr_is="vg|[snap]|"' rollback $lv /dev/vg/snap
refuses 'is not a snapshot' 'table_is="0 8 linear 9:1 0"; sync() { :; }' changes $lv /dev/vg/snap
refuses 'lists wrong ranges' 'table_is="0 8 thin 253:1 1"; sync() { :; }; thin_delta() { echo 1.0.5; }' changes $lv /dev/vg/snap
refuses overflowed 'table_is="0 8 snapshot"; status_is="0 8 snapshot Invalid"' headroom $lv 90
for use in '90/100 1/100' '1/100 90/100'; do
	refuses 'nearly full' "table_is='0 8 thin 253:1 1'; status_is='0 8 thin-pool 1 $use'" headroom $lv 90
done
refuses 'nearly full' 'df() { echo head; echo fs 100 90 10; }' headroom "$tmp/image" 90
refuses 'nearly full' 'zfs_is="90\t10"' headroom $zvol 90
refuses 'remove the newer ones.*root@b' 'zfs_origin() { echo tank/root@a; }; zfs_is="tank/root@b\t-\ntank/root@a\t-"' may_roll_back $zvol $zvol.snap

for operation in drbd_open unused; do
	refuses 'Primary on its peer' role_is=Secondary/Primary $operation $resource
done
refuses 'until both of its sides' dstate_is=UpToDate/Inconsistent drbd_begin $resource grow
refuses 'does not connect' cstate_is=StandAlone drbd_begin $resource rename
refuses 'not become UpToDate' dstate_is=UpToDate/Diskless drbd_finish $resource create
refuses 'being compared' cstate_is=VerifyS drbd_finish $resource grow 1024
refuses 'larger than its disk' 'size_of() { case $1 in *snap) echo 2048 ;; *) echo 1024 ;; esac; }' drbd_fit_snapshot $resource /dev/vg/snap
refuses 'is still up' 'exists() { :; }' remove $resource
refuses 'did not create' 'exists() { :; }; file_is=foreign' remove $resource
refuses 'was not prepared' file_is=none drbd_cover $resource $lv
refuses 'two Primaries are allowed' : mirror_resend $resource

mkdir -p "$tmp/gates/token" && : >"$tmp/gates/token/closed"
refuses 'was given up' : migrate_send token 3 db relay
echo old >"$tmp/db.cfg"
input=new refuses 'arrived incomplete' : define "$tmp/db.cfg" 100 644
[ "$(<"$tmp/db.cfg")" = old ] || unsafe 'the definition has changed'
exit "$bad"
