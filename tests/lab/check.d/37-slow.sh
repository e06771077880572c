# shellcheck shell=bash disable=SC2016,SC2034,SC2154
# Optional profile: `xendeck why` names the cause in each situation. It needs
# XENDECK_LAB_CPUS=2. CASES names some of them:
#   neighbour  another guest reads from the same slow disk
#   backup     a backup does
#   stall      the guest's volume is suspended
#   crowd      two busy guests are pinned to one CPU
#   cap        a busy guest has a cap
#   vcpu       one of two vCPUs is busy
#   idle       no sentence in 15 minutes, with a reboot and a live migration
# OBSERVERS=agent leaves out the agentless observer, which needs a quicker dom0.
observers=${OBSERVERS:-agent shell}
cases=${CASES:-neighbour backup stall crowd cap vcpu idle}
guests='slow-db slow-build slow-live'
cleanup() {
	[ -z "${watching:-}" ] || kill "$watching"
	throttle 0
	on alpha 'dmsetup resume vgs-slow--db'
	xendeck_done
	on beta "lvchange -qq -an -S 'lv_name=~slow-'"
	on alpha "lvremove -qq -y -S 'lv_name=~slow-'"
}

# Of alpha's shared disk, in requests a second; 0 ends it.
throttle() { monitor alpha "block_set_io_throttle shared 0 0 0 $1 0 0" >/dev/null; }

# GUEST COMMAND: each of the words in $3 starts one loop. The console may get a line twice.
repeat() {
	console_says alpha "$1" "[ -e /on ] || { >/on; for n in ${3:-1}; do (while [ -e /on ]; do $2; done) & done; }; echo on-\$((40 + 2))" on-42
}
rest() { for g; do console_says alpha "$g" 'rm -f /on; echo off-$((40 + 2))' off-42 || return; done; }
reads() { repeat "$1" 'dd if=/dev/xvda of=/dev/null bs=4k count=100 iflag=direct 2>/dev/null' "${2:-1}"; }

# OBSERVER GUEST REGEX. It leaves beta alone, which would only take CPU time.
why_says() {
	sed -z "s/,\s*{\s*name = \"beta\";[^}]*}//; s/observer = \"agent\"/observer = \"$1\"/" "$conf" >"$tmp/alpha.conf"
	conf=$tmp/alpha.conf xd why "$2" >"$tmp/why" 2>&1
	says "$3" cat "$tmp/why"
}
says_in_time() {
	local begun=$SECONDS
	eventually 60 why_says "$@" || return
	echo "# after $((SECONDS - begun)) s: $(grep -E -m 1 -- "$3" "$tmp/why")" | tee -a "$tmp/said"
	[ $((SECONDS - begun)) -le 60 ]
}
show() { cat "$tmp/said" && : >"$tmp/said"; }
claim() { # CLAIM GUEST REGEX [REGEX WITHOUT THE AGENT]
	local observer regex
	for observer in $observers; do
		regex=$3
		[ "$observer" = agent ] || regex=${4:-$3}
		check "$observer: $1" says_in_time "$observer" "$2" "$regex"
		show
	done
}

# GUEST: its steal time and its uptime, in ticks. A program would start too slowly between the two.
ticks() {
	console_says alpha "$1" 'read _ _ _ _ _ _ _ _ s _ </proc/stat; read u _ </proc/uptime; echo "ticks=$s:${u%.*}${u#*.}:"' \
	    'ticks=[0-9]+:[0-9]+:' | sed 's/.*ticks=//; s/:[^:]*$//; s/:/ /'
}
wait_is_steal() {
	local before after ours theirs
	sed -i 's/observer = "shell"/observer = "agent"/' "$tmp/alpha.conf"
	read -ra before < <(ticks "$1")
	ours=$(conf=$tmp/alpha.conf xd why "$1" --json | sed -n 's/.*"steal_permille": \([0-9]*\).*/\1/p')
	read -ra after < <(ticks "$1")
	theirs=$((1000 * (after[0] - before[0]) / (after[1] - before[1])))
	echo "# it waits $ours per mille, and its own steal time is $theirs" | tee -a "$tmp/said"
	[ -n "$ours" ] && [ $((ours - theirs)) -le 100 ] && [ $((theirs - ours)) -le 100 ]
}

case_neighbour() {
	throttle 40
	check "slow-db reads" reads slow-db
	check "slow-build reads much more" reads slow-build '1 2 3 4'
	claim "the neighbour is named" slow-db \
	    'slow-db waits for its disk: [0-9.]+ m?s a request; slow-build (makes|moves) [6-9][0-9] % of .* pool vgs'
	check "both rest" rest slow-build slow-db
	throttle 0
}

case_backup() {
	local backing_up
	check "slow-db reads" reads slow-db
	monitor alpha "block_set_io_throttle shared 700000 0 0 40 0 0" >/dev/null
	xd backup create slow-build >"$tmp/backup" 2>&1 &
	backing_up=$!
	check "a backup reads slow-build" eventually 300 on alpha 'lsblk -no NAME /dev/vdc | grep -q xdtmp'
	claim "the backup is named" slow-db \
	    'slow-db waits for its disk: .* a request; a backup or copy of slow-build (makes|moves) [0-9]+ % of the (requests|data)'
	throttle 0
	check "it rests" rest slow-db
	wait "$backing_up" || true
	check "the backup is stored" says 'is stored' cat "$tmp/backup"
}

case_stall() {
	on alpha 'dmsetup suspend --nolockfs vgs-slow--db'
	claim "a suspended disk is named" slow-db "slow-db's disk does not answer: its device is suspended"
	on alpha 'dmsetup resume vgs-slow--db'
}

case_crowd() {
	on alpha 'xl vcpu-pin slow-db all 1; xl vcpu-pin slow-build all 1'
	check "slow-db is busy" repeat slow-db :
	check "and slow-build" repeat slow-build :
	claim "the other guest on that CPU is named" slow-db \
	    'slow-db waits for a CPU about [3-6][05] % of the time; slow-build uses' \
	    'slow-db may wait for a CPU, as its own are full; slow-build uses'
	check "the wait is the guest's steal time" wait_is_steal slow-db
	on alpha 'xl vcpu-pin slow-db all all; xl vcpu-pin slow-build all all'
	check "both rest" rest slow-build slow-db
}

case_cap() {
	check "slow-db is busy" repeat slow-db :
	on alpha 'xl sched-credit2 -d slow-db -c 25'
	claim "the cap is named" slow-db 'slow-db is at its CPU cap of 25 %'
	check "the wait is the guest's steal time" wait_is_steal slow-db
	on alpha 'xl sched-credit2 -d slow-db -c 0'
	check "it rests" rest slow-db
}

# dom0 keeps to the other CPU, as the emulated one takes much of it.
case_vcpu() {
	on alpha 'xl vcpu-pin 0 all 0; xl vcpu-pin slow-db all 0; xl vcpu-pin slow-build all 1'
	check "slow-build is busy" repeat slow-build :
	claim "the busy vCPU is named" slow-build 'slow-build uses one of its 2 vCPUs fully'
	check "it rests" rest slow-build
	on alpha 'for d in 0 slow-db slow-build; do xl vcpu-pin $d all all; done'
}

watched_s() { echo $((SECONDS - watch_begun)); }
has_watched() { [ "$(watched_s)" -ge "$1" ]; }
causes() { awk -F, 'NR > 1 { n[$2 " " $NF]++ } END { for (k in n) print "# " k, n[k] }' "$tmp/top" | tr -d '\r' | sort; }
has_cause() { causes | grep -vE ' (none|unknown) '; }
is_judged() { tail -n 3 "$tmp/top" | grep -qE ",$1,.*,$2,.*,none"; } # GUEST HOST
uptime_of() { grep ",$1," "$tmp/top" | tail -n 1 | cut -d, -f14; }

case_idle() {
	local domid watch_begun=$SECONDS
	check "a PVH guest runs" lab guest alpha slow-live --type pvh --memory 88 --tick 0
	on alpha 'cat /etc/xen/slow-live.cfg' | on beta 'cat >/etc/xen/slow-live.cfg'
	(XDG_STATE_HOME=$tmp/state exec nsenter --net="/run/netns/$netns" -- \
	    "$build/xendeck" -c "$conf" top -d 5 --format csv) >"$tmp/top" 2>"$tmp/top.err" &
	watching=$! watch_begun=$SECONDS
	check "it is judged" eventually 240 is_judged slow-live alpha
	domid=$(domain alpha slow-db)
	on alpha 'xl reboot slow-db'
	check "slow-db reboots" eventually 240 new_domain alpha slow-db "$domid"
	check "slow-live migrates" ends 0 'slow-live' xd migrate slow-live --to beta --yes
	check "it is judged there" eventually 240 is_judged slow-live beta
	check "its uptime goes on" test "$(uptime_of slow-live)" -ge "$(($(watched_s) - 30))"
	eventually 960 has_watched 900
	check "slow-db is judged after its reboot" is_judged slow-db alpha
	causes
	check "no guest has had a sentence" not has_cause
}

check "alpha has two CPUs" says 'nr_cpus +: 2' on alpha xl info
xendeck_ready
echo "pools = ( { type = \"lvm\"; location = \"vgs\"; sole_writer = true; } );
storage = { backup_store = \"$tmp/store\"; };" >>"$conf"
: >"$tmp/said"
check "slow-db runs" lab guest alpha slow-db --memory 88 --tick 0 --disk slow-db:8 --ip 10.77.0.137
check "slow-build runs" lab guest alpha slow-build --memory 88 --tick 0 --vcpus 2 --disk slow-build:128
check "both have booted" rest slow-db slow-build
check "and are old enough" eventually 180 why_says agent slow-build 'sees no cause'
for name in $cases; do
	"case_$name"
	show
done
