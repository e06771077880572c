#!/bin/bash
# Random writes, discards, resizes, interruptions, prunes and cache losses. Every
# replica and every backup must equal the disks as they were at its time.
# CHANGES=N plays N turns, and CHANGES_SEED=N others.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
RANDOM=${CHANGES_SEED:-1}
disks=(root data) faults=(fail lie) states=() backups=()
configure 'backups = ( { match = "db"; keep_last = 2; keep_daily = 0; keep_weekly = 0; keep_monthly = 0; } );'

change_disk() {
	local disk=/dev/alpha/${disks[RANDOM % 2]} blocks count=$((RANDOM % 300 + 1))
	blocks=$(($(stat -c %s "$disk") / 4096 - count))
	case $((RANDOM % 12)) in
	0) truncate -s +$((count * 4))K "$disk" ;;
	1 | 2 | 3) discard "$disk" $((RANDOM % blocks)) $count ;;
	*) scribble "$disk" $((RANDOM % blocks)) $count ;;
	esac
}

# ARGS...: a third of the commands meets a fault.
attempt() {
	local struck=yes
	case $((RANDOM % 6)) in
	0) echo "$((RANDOM % 8 + 1)) ${faults[RANDOM % 2]}" >"$tmp/fault" ;;
	1) echo $((RANDOM * 16)) >"$tmp/cut" ;;
	*) struck= ;;
	esac
	name=$*
	"$build/xendeck" -c "$tmp/c.conf" "$@" >"$tmp/out" 2>"$tmp/err"
	status=$?
	rm -f "$tmp"/{fault,cut}
	[ $status = 0 ] || [ -n "$struck" ] || fail "exit code $status without a fault"
}

# PREFIX: both disks there are from one of the states.
is_a_state() {
	local state
	for state in "${states[@]}"; do
		cmp -s -n "$(stat -c %s "$tmp/was/$state/root")" "$1root" "$tmp/was/$state/root" &&
		    cmp -s -n "$(stat -c %s "$tmp/was/$state/data")" "$1data" "$tmp/was/$state/data" && return
	done
	return 1
}

# A round that failed may be complete all the same, until the next good one.
replicate() {
	local mark newest=
	keep_state alpha "turn$1"
	attempt replicate db --to beta
	[ $status != 0 ] || states=() replicated=yes
	states+=("turn$1")
	for mark in /dev/beta/xdrep.*..root; do [ ! -e "${mark%root}data" ] || newest=${mark%root}; done
	[ -z "$replicated$newest" ] || is_a_state "$newest" || fail 'the newest replica is of no instant'
}

back_up() {
	attempt backup create db
	grep -q 'is stored' "$tmp/out" || return 0
	backups+=("$(backup_id)")
	keep_state alpha "${backups[-1]}"
}

replicated=
for ((turn = 1; turn <= ${CHANGES:-14}; turn++)); do
	round="seed ${CHANGES_SEED:-1}, turn $turn"
	for _ in 1 2 3; do change_disk; done
	case $((RANDOM % 8)) in
	0) rm -rf "$tmp/.cache/borg" ;;
	1) rm -f "$tmp"/state/xendeck/backup-cache/c/db/xvda.base ;;
	2) [ ${#backups[@]} = 0 ] || deck 0 c backup prune --yes ;;
	esac
	if ((turn % 3 == 0)); then back_up; else replicate $turn; fi
done

deck 0 c backup list db --json
mapfile -t backups < <(grep -oE '[0-9]{8}T[0-9]{6}Z' "$tmp/out")
[ ${#backups[@]} -gt 0 ] || fail 'no backup was made'
for id in "${backups[@]}"; do backup_is_whole "$id"; done
alpha_port=1 configure
deck 0 c start db --on beta --confirm-down db --yes
is_a_state /dev/beta/ || fail 'the failover starts from no instant'
exit $bad
