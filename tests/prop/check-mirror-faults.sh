#!/bin/bash
# The steps of protect --mirror and of its undo, with a fault at one of their requests: it
# fails or does nothing, the step is cancelled or killed, or either host dies.
#
# FAULTS_SEED picks the requests. FAULTS_ALL=1 strikes each with every fault, and
# FAULTS_ONLY='mirror_switch kill 7' is a pattern for the trials.
# tier: all
uuids=yes
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

faults='fail lie cancel kill alpha beta'
seed=${FAULTS_SEED:-1} writes=0
mkdir "$tmp"/{faulty,calls,steps}
ln -s "$PWD/tests/fixtures/storage/faulty-ssh" "$tmp/faulty/ssh"
cp "$tmp/c.conf" "$tmp/direct.conf"
cp "$tmp/alpha/etc/db.cfg" "$tmp/plain.cfg"

learn() { # STEP...: their arguments, as the planner has last written them
	python3 -IS -c 'import sqlite3, sys
for name, body in sqlite3.connect(sys.argv[1]).execute("SELECT arg2, body FROM step ORDER BY i"):
    if name in sys.argv[3:]: open(sys.argv[2] + name, "w").write(body)' \
	    "$tmp/alpha/state/xendeck/journal.db" "$tmp/steps/" "$@"
}

step() { deck 0 direct task "$1" "$(<"$tmp/steps/${2:-$1}")"; } # STEP [WHOSE-ARGUMENTS]

strike() { # STEP FAULT CALL: sets status and calls
	round="FAULTS_ONLY='$*'" status=0
	rm -f "$tmp"/calls/*
	(
		export FAULT=$2 FAULT_CALL=$3 FAULT_STEP=$BASHPID
		exec env PATH="$tmp/faulty:$PATH" "$build/xendeck" -c "$tmp/direct.conf" task "$1" "$(<"$tmp/steps/$1")"
	) >"$tmp/history" 2>&1 &
	wait $! 2>/dev/null || status=$?
	flock "$tmp/calls" true
	calls=$(find "$tmp/calls" -type f | wc -l)
	case $2 in alpha | beta) power_off "$2" ;; none) [ $status = 0 ] || fail 'it fails by itself' ;; esac
}

# As `repair` does without the journal.
repair() { # HOST
	deck 0 direct task copy_settle token=1 "host=$1" about=db "$(grep ^copy_uuid= "$tmp/steps/replicate")"
}

# --- What must hold ---

is_mirrored() { grep -qs block-drbd "$tmp/$1/etc/db.cfg"; } # HOST
is_open() { grep -qsP '^copy\tarrival\t.' "$tmp/$1"/copies/*; } # HOST
has_sides() { [ -e "$tmp/$1/root/etc/drbd.d/xendeck-root.res" ] && [ -e "$tmp/$1/root/etc/drbd.d/xendeck-data.res" ]; }
has_all_writes() { same "$1" "$tmp/was/newest/root" && same "$2" "$tmp/was/newest/data"; }

# HOST: whether plain xl would find the disks of its definition. They must be current then.
could_start() {
	if is_mirrored "$1"; then
		has_sides "$1" && has_all_writes "/dev/$1"/xdrbd.{100,101}
	else
		[ "$1" = alpha ] && [ -e /dev/alpha/root ] && [ -e /dev/alpha/data ] && has_all_writes /dev/alpha/{root,data}
	fi
}

check_one_writer() {
	local plain=no
	! could_start alpha || is_mirrored alpha || plain=yes
	! could_start beta || [ $plain = no ] || fail 'both hosts could start, each on disks of its own'
}

has_replica() { grep -qP '^copy\tmark\t.' "$tmp"/beta/copies/* && ls /dev/beta/replica.db..{root,data} >/dev/null; }

check_repaired() {
	! is_open alpha && ! is_open beta || fail 'a record is still open'
	could_start alpha || fail 'db cannot start'
	check_one_writer
}

# --- The conversion ---

# The guest's last writes are in no round.
begin_plain() {
	if is_mirrored alpha; then step mirror_end; fi
	rm -f /dev/beta/deleted.* "$tmp"/beta/etc/deleted.*
	cp "$tmp/plain.cfg" "$tmp/alpha/etc/db.cfg"
	[ -e /dev/beta/replica.db..root ] || step replicate
	writes=$((writes + 1))
	scribble /dev/alpha/root $((writes * 16 % 3000)) 1
	scribble /dev/alpha/data $((writes * 16 % 600)) 1
	keep_state alpha newest
}

# Each survivor gets a usable copy by itself.
recover_conversion() { # FAULT
	check_one_writer
	[ "$1" = kill ] || step settle mirror_switch
	case $1 in
	alpha) ! is_open beta && { could_start beta || has_replica; } || fail 'beta has no usable copy' ;;
	beta) ! is_open alpha && could_start alpha || fail 'alpha has no usable copy' ;;
	esac
	case $1 in alpha | beta) power_on "$1" && repair "$1" ;; kill) repair alpha ;; esac
	check_repaired
	step clean mirror_switch
}

try_conversion() { # STEP FAULT CALL
	begin_plain
	[ "$1" = mirror_prepare ] || step mirror_prepare
	strike "$@"
	recover_conversion "$2"
	if is_mirrored alpha; then
		could_start beta || fail 'only alpha has the mirror'
		for disk in root data; do drbd_is alpha $disk 'Secondary/Secondary UpToDate/UpToDate Connected'; done
		for h in alpha beta; do has_volumes $h 'xdrbd.100 xdrbd.100.md xdrbd.101 xdrbd.101.md'; done
		! compgen -G "$tmp/*/copies/*" || fail 'a record is left'
	else
		[ "$1:$status" != mirror_switch:0 ] || fail 'it has succeeded without a mirror'
		has_replica || fail 'the replica is lost'
		! compgen -G '/dev/*/xdrbd.*' && ! compgen -G "$tmp/*/root/etc/drbd.d/xendeck-*" || fail 'a resource is left'
	fi
}

# --- The undo ---

begin_mirrored() {
	! is_mirrored alpha || return 0
	begin_plain
	step mirror_prepare
	step mirror_switch
	step clean mirror_switch
}

try_undo() { # STEP FAULT CALL
	begin_mirrored
	strike "$@"
	check_one_writer
	[ $status != 0 ] || ! is_mirrored alpha || fail 'it has succeeded, but the mirror is there'
	[ "$2" = kill ] || step settle mirror_end
	case $2 in alpha | beta) power_on "$2" ;; esac
	repair alpha
	check_repaired
	if is_mirrored alpha; then step mirror_end; fi
	has_volumes alpha 'data root'
	has_volumes beta 'deleted.db-mirror..data deleted.db-mirror..root'
	has_all_writes /dev/alpha/{root,data}
	[ ! -e "$tmp/beta/etc/db.cfg" ] || fail 'beta still defines db'
}

# --- The runs ---

# FUNCTION STEP LAST, after a run without a fault. A host dies at each of so many last requests.
try_all() {
	local all=$calls fault call drawn
	for fault in $faults; do
		drawn=$(($(cksum <<<"$seed $2 $fault" | cut -d ' ' -f 1) % all + 1))
		for ((call = 1; call <= all; call++)); do
			if [ -n "${FAULTS_ONLY:-}" ]; then
				# shellcheck disable=SC2053
				[[ "$2 $fault $call" == $FAULTS_ONLY ]] || continue
			elif [ -z "${FAULTS_ALL:-}" ] && [ $call != $drawn ]; then
				[[ $fault == @(alpha|beta) ]] && ((call + $3 > all)) || continue
			fi
			"$1" "$2" "$fault" $call
			echo "$2 $fault $call of $all: $status"
		done
	done
}

# Each command fails early, and leaves its steps in the journal.
stop_all alpha
trust_devices
enable_ha 0
cut_link
deck 1 c protect db --mirror --yes
mend_link
learn replicate mirror_prepare mirror_switch
try_conversion mirror_prepare none 0
try_all try_conversion mirror_prepare 0

try_conversion mirror_switch none 0
switch_calls=$calls
touch "$tmp/alpha/fail.drbd-primary"
deck 1 c unprotect db --mirror --yes
rm "$tmp/alpha/fail.drbd-primary"
learn mirror_end
try_all try_conversion mirror_switch 3

try_undo mirror_end none 0
try_all try_undo mirror_end 0

round='the undo stops within a request'
begin_mirrored
echo '1 fail' >"$tmp/fault"
deck 1 direct unprotect db --mirror --yes
has_volumes beta 'deleted.db-mirror..root xdrbd.101 xdrbd.101.md'
handler_answers alpha 1 # DRBD must not need it
deck 0 direct unprotect db --mirror --yes
handler_answers alpha
has_all_writes /dev/alpha/{root,data}

# alpha dies once only its own definition names the mirror, and db fails over. A failed
# job first shows the journal such a definition.
begin_mirrored
lose_journal
touch "$tmp/alpha/fail.drbd-primary"
deck 1 direct unprotect db --mirror --yes
rm "$tmp/alpha/fail.drbd-primary"
begin_plain
step mirror_prepare
strike mirror_switch beta $((switch_calls - 2))
is_mirrored alpha && ! is_mirrored beta || fail 'it has stopped elsewhere'
power_off alpha
power_on beta
deck 0 direct repair db --yes
deck 0 direct start db --on beta --confirm-down db --yes
scribble /dev/beta/root 0 1
keep_state beta newest
power_on alpha
deck 4 direct replicate db --to alpha --yes
says err 'xendeck repair db'
deck 0 direct repair db --yes
deck 0 direct replicate db --to alpha --yes
has_all_writes /dev/alpha/replica.db..{root,data}
exit $bad
