# shellcheck shell=sh
# Which side of one of xendeck's DRBD resources is Primary. It follows connect.sh
# and blockscript.sh.
#
# block-drbd promotes a side when xl attaches the disk, within libxl's 40 s, and
# tries once to demote it afterwards. DRBD refuses to demote a device that is open.
paused=

# NAME: whether it is ours, and has two Primaries only during a migration. Sets $file.
is_single() {
	file=/etc/drbd.d/xendeck-$1.res
	[ -r "$file" ] && ! grep -Eq '^[^#]*allow-two-primaries( +yes)? *;' "$file"
}

read_side() { # NAME
	side=$(timeout 20 drbdsetup events2 --now --statistics all) || refuse 'drbdsetup gives no state'
	side=$(printf '%s\n' "$side" | grep -F " name:$1 ")
}

# OBJECT KEY:VALUE. It starts no process, as a VM may be down meanwhile.
side_has() {
	line=${side#*"exists $1 "}
	[ "$line" != "$side" ] || return 1
	case ${line%%[[:cntrl:]]*} in *" $2" | *" $2 "*) ;; *) return 1 ;; esac
}

is_primary() { side_has resource role:Primary; }
peer_is_primary() { side_has connection role:Primary; }
is_current() { side_has device disk:UpToDate && { peer_is_primary || side_has peer-device peer-disk:UpToDate; }; }
is_frozen() { is_primary && ! side_has resource suspended:no; }

allows_two() { # NAME
	options=$(timeout 20 drbdsetup show "$1") || refuse "cannot read the options of DRBD $1"
	printf '%s\n' "$options" | grep -Eq 'allow-two-primaries[[:space:]]+yes'
}

# Keeps the first line of drbdadm's complaint in $said.
change() {
	said=$(timeout 150 drbdadm "$@" 2>&1 </dev/null | sed -n 1p)
	said=${said:-drbdadm $1 had no effect}
}

# udev may have the device open for a moment.
demote() { # NAME
	for pause in 0 0.5 1 2 4; do
		[ $pause = 0 ] || sleep $pause
		read_side "$1" && is_primary || return 0
		change secondary "$1"
		read_side "$1" && is_primary || return 0
	done
	refuse "DRBD $1 stays Primary here ($said); end what has it open"
}

# NAME. DRBD passes the option on to a connected peer, and keeps it while both are
# Primary. A frozen side may be one of two Primaries, which need it to reconnect.
allow_one() {
	for pause in 0 0.5 1 2 4; do
		[ $pause = 0 ] || sleep $pause
		read_side "$1" && allows_two "$1" || return 0
		! is_frozen || refuse "DRBD $1 is frozen; see xendeck alarms"
		change net-options --allow-two-primaries=no "$1"
		allows_two "$1" || return 0
	done
	refuse "DRBD $1 still allows two Primaries ($said)"
}

# NAME. drbdadm gives up after 5 s, which a busy host can exceed.
allow_two() {
	read_side "$1"
	side_has peer-device peer-disk:UpToDate || refuse "DRBD $1 must be connected, and UpToDate on the target"
	for _ in 1 2 3; do
		change net-options --allow-two-primaries=yes "$1"
		! allows_two "$1" || return 0
	done
	refuse "cannot allow two Primaries on DRBD $1 ($said)"
}

# The target of a migration whose source has died is frozen until its handler ends.
await_thaw() { # NAME
	for _ in $(seq 30); do
		read_side "$1" && is_frozen || return 0
		sleep 1
	done
	refuse "DRBD $1 is frozen; see xendeck alarms"
}

# After read_side. Sets $mark to the file that shows that this side has been current
# since the boot.
find_mark() {
	minor=${side#* minor:}
	mark=${UPDATE_ROOT:-}/run/xendeck-current.${minor%% *}
}

# NAME. block-drbd will promote it, and the guest may never write to it.
expect_guest() {
	read_side "$1"
	find_mark
	! is_current || : >"$mark"
}

# MARK: as in_doubt of core/model/mirror.h. DRBD would ask no handler.
is_in_doubt() {
	! side_has connection connection:Connected && side_has peer-device peer-disk:Outdated &&
	    side_has device written:0 && [ ! -e "$1" ]
}

# NAME, after read_side. Without a connection DRBD first runs the fence-peer handler.
promote() {
	find_mark
	if ! is_primary; then
		! is_in_doubt "$mark" ||
		    refuse "DRBD $1 has not met its peer since this host booted; start the peer, or see xendeck replica choose"
		change primary "$1"
		read_side "$1"
		is_primary || refuse "cannot promote DRBD $1 ($said). If its peer is down, run: xendeck failover PEER"
	fi
	: >"$mark"
}

# PATH MODE. paired, alone: for a VM that is to start here, as in connect.sh.
# single: allow one Primary again. yield: also demote this side, which no VM uses.
# arrival: on the target of a migration. script: only install block-drbd.
prepare() {
	name=${1#/dev/drbd/by-res/} name=${name%%/*}
	case $2 in paired | alone) connect "$@" || exit ;; esac
	case $2:$1 in
	script:*) install_block_drbd; return ;;
	# The disk may need no script. If it does, xl names what is missing.
	paired:/dev/drbd/* | alone:/dev/drbd/*) install_block_drbd 2>/dev/null ;;
	esac
	is_single "$name" || return 0
	case $2 in
	arrival) expect_guest "$name" ;;
	single) allow_one "$name" ;;
	yield) demote "$name" && allow_one "$name" ;;
	*)
		await_thaw "$name"
		allow_one "$name"
		! grep -q resource-and-stonith "$file" || promote "$name"
		;;
	esac
}

# COMMAND...: sudo passes a signal on to this shell alone.
run_until_cancelled() {
	"$@" &
	child=$!
	trap 'kill $child 2>/dev/null; wait $child; exit' TERM
	wait $child
}

# What cannot be put back here is left to guard and `xendeck repair`. The result
# stays that of xl.
end_migration() {
	status=$?
	trap '' TERM
	if [ $status = 0 ] && [ -n "$paused" ] && (read_side "${names%% *}" && peer_is_primary) 2>/dev/null; then
		exit 0
	fi
	for name in $names; do
		[ $status != 0 ] || (demote "$name")
		(allow_one "$name")
	done 2>/dev/null
	exit $status
}

# NAMES COMMAND...: runs xl migrate on the source. xl attaches the target's disks
# while the suspended source still has them. This outlives xendeck's connection.
migrate() {
	names=$1
	shift
	trap end_migration EXIT
	trap 'exit 143' TERM
	for name in $names; do allow_two "$name"; done
	run_until_cancelled "$@"
}

# The same for a VM that arrives paused. The plan unpauses it before the clean-up.
migrate_paused() {
	paused=yes
	migrate "$@"
}
