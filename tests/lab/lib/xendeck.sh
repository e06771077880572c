# shellcheck shell=bash
# xendeck as the checks drive it: its verbs, and its full screen in a tmux of
# its own.  A file that uses it names its $guests, calls xendeck_ready, and
# xendeck_done in its cleanup; both of them drop the guests.
#
#   xendeck_ready                  agents on both hosts, $conf, a journal of its own
#   xd VERB...                     a verb
#   xd_behind REGEX VERB...        the same in the background, once it has printed such a
#                                  line: its pid is $verb, what it prints $tmp/out
#   ends CODE REGEX CMD...         exits so, and has such a line in its output
#   screen_ready [GUEST]           claims that it shows both hosts, and the guest
#   screen_start, screen_end [SIGNAL], screen_says REGEX, screen_keys KEY...
#   row_says VM REGEX              what the tree says beside it
#   screen_on VM KEY               selects that VM and presses the key
#   screen_does PLAN KEY...        presses them, and y when the box has such a line
#   definition NAME OPTION...      a guest's, on both hosts; `lab guest` has the options
#   live_and_cold                  claims that two of them run on alpha: check-live, PVH,
#                                  and check-cold, PV with a disk
#   drop_all                       $guests, and halves of them, from both hosts
#   only_on HOST OTHER GUEST...    they run here, and not there
#   domain HOST GUEST              its number
#   new_domain HOST GUEST NUMBER   it has another one by now
#   all_run HOST                   all of $guests
#   state_is HOST GUEST REGEX      as `xl list` has it
#   count_begin HOST GUEST, count_of HOST GUEST, count_whole HOST GUEST MIN
#                                  a guest that counts in its memory

xendeck_ready() {
	drop_all
	drop_records
	build=$(cd "$lab_dir/../.." && cd "${B:-build}" && pwd)
	tmp=$(mktemp -d)
	conf=$tmp/xendeck.conf
	screen=xendeck-lab-$BASHPID
	sed -e "s|\"run/|\"$lab_dir/run/|; s|observer = \"[a-z]*\"|observer = \"agent\"|" \
		"$lab_dir/lab.conf" >"$conf"
	for h in alpha beta; do
		check "the agent is installed on $h" agent_to $h
		
	done
}

# What still runs cannot be written over; two files may do this at once.
agent_to() {
	local new=/usr/local/sbin/.agent-$BASHPID
	on "$1" sha256sum /usr/local/sbin/xendeck-agent |
		grep -q "^$(sha256sum <"$lab_agent" | cut -d' ' -f1)" ||
		{ lab push "$1" "$lab_agent" "$new" &&
			on "$1" mv "$new" /usr/local/sbin/xendeck-agent; }
}

# A console that was cut off still writes down what it leaves.
xendeck_done() {
	drop_all || true
	tmux -L "${screen:-none}" kill-server 2>/dev/null || true
	[ -z "${tmp:-}" ] || eventually 60 rm -rf "$tmp"
}

xd() { in_lan env XDG_STATE_HOME="$tmp/state" "$build/xendeck" -c "$conf" "$@"; }

# One that is interrupted: $verb is its pid, so that exec is needed.  env: behind &
# a shell ignores SIGINT.
xd_behind() {
	local regex=$1
	shift
	(XDG_STATE_HOME=$tmp/state exec nsenter --net="/run/netns/$netns" -- \
		env --default-signal=INT "$build/xendeck" -c "$conf" "$@") >"$tmp/out" 2>&1 &
	verb=$!
	eventually 300 verb_said_or_ended "$regex"
	grep -qE -- "$regex" "$tmp/out" || { cat "$tmp/out"; return 1; }
}
verb_said_or_ended() { grep -qE -- "$1" "$tmp/out" || not kill -0 "$verb" 2>/dev/null; }

ends() {
	local code=$1 regex=$2 output rc=0
	shift 2
	output=$("$@" 2>&1) || rc=$?
	echo "$output"
	[ "$rc" = "$code" ] || { echo "exit code $rc, not $code"; return 1; }
	grep -qE -- "$regex" <<<"$output" || { echo "nothing says $regex"; return 1; }
}

# --- The full screen ---

# exec: its pid is what tmux tells
screen_start() {
	in_lan tmux -L "$screen" -f /dev/null new-session -d -x 110 -y 30 \
		"XDG_STATE_HOME=$tmp/state exec $build/xendeck -c $conf" \; \
		set -g remain-on-exit on >/dev/null 2>&1
}

screen_ready() {
	check "the full screen" screen_start
	check "it shows both hosts" eventually 180 screen_says 'hosts 2/2'
	[ $# = 0 ] || check "and the guests" eventually 120 row_says "$1" running
}

screen_keys() { tmux -L "$screen" send-keys "$@"; }
screen_says() { says "$1" tmux -L "$screen" capture-pane -p; }
screen_dead() { [ "$(tmux -L "$screen" display -p '#{pane_dead}')" = 1 ]; }

screen_end() {
	kill -"${1:-TERM}" "$(tmux -L "$screen" display -p '#{pane_pid}')"
	eventually 60 screen_dead
	tmux -L "$screen" kill-server
}

row_says() { screen_says "^[ >]*\*?(--)?$1 +$2"; }
screen_on() { screen_keys Escape ":$1" Enter "${@:2}"; }

# Keys, what they must show, and the answer that is asked for: y, or a number.
screen_does() { # REGEX KEY...
	local word
	screen_keys "${@:2}"
	eventually 180 screen_says "$1" || return
	word=$(tmux -L "$screen" capture-pane -p | sed -n 's/.*Type \([^ ]*\) to confirm:.*/\1/p')
	if [ -n "$word" ]; then screen_keys "$word" Enter; else screen_keys y; fi
}

# --- Storage ---

# After xendeck_ready: declares the shared group, and adds the template "tiny", a
# root with only the lab's kernel, which GRUB boots. Its init reads the address
# from /etc/network/interfaces.
storage_ready() {
	echo 'pools = ( { type = "lvm"; location = "vgs"; sole_writer = true; } );' >>"$conf"
	tiny_root
	check "a template is added" ends 0 added xd template add tiny "$tmp/tiny.tar" --setup debian
}

tiny_root() {
	mkdir -p "$tmp"/tiny/{boot,etc/network}
	on alpha cat /boot/guest/vmlinuz >"$tmp/tiny/boot/vmlinuz-1"
	on alpha cat /boot/guest/initrd >"$tmp/tiny/boot/initrd.img-1"
	install -D /dev/null "$tmp/tiny/sbin/ifup" # import refuses an unknown network system
	tar -C "$tmp/tiny" -cf "$tmp/tiny.tar" .
}

storage_done() {
	xendeck_done
	on beta "lvchange -qq -an -S 'lv_name=~new-'"
	on alpha "lvremove -qq -y -S 'lv_name=~new-'"
}

# A volume group of the host's own, on a file. After a power cut it is found again.
local_group() { # HOST VG [SIZE]
	on "$1" "truncate -s ${3:-700M} /var/$2.img; losetup /dev/loop6 /var/$2.img; vgchange -qq -ay $2 2>/dev/null || vgcreate -qq $2 /dev/loop6; sync"
}
drop_group() { on "$1" "vgremove -qq -ff $2; losetup -d /dev/loop6; rm /var/$2.img"; }

answers() { eventually "${2:-200}" on alpha ping -c 1 -w 2 "$1"; } # ADDRESS [SECONDS]
leaves_nothing() { for h in alpha beta; do not says "$1" on $h 'lvs -a; dmsetup ls; ls /etc/xen; xl list' || return; done; }

# --- Guests ---

guest_login() { # ADDRESS COMMAND
	in_lan ssh -F none -i "$lab_dir/run/id_ed25519" -o BatchMode=yes -o ConnectTimeout=60 \
	    -o StrictHostKeyChecking=accept-new -o "UserKnownHostsFile=$tmp/guests" "root@$1" "$2"
}

definition() {
	lab guest alpha "$@" --no-start
	on alpha "cat /etc/xen/$1.cfg" | on beta "cat >/etc/xen/$1.cfg"
}

live_and_cold() {
	check "a PVH guest" definition check-live --type pvh --memory 88 --tick 0
	check "a PV guest with a disk" definition check-cold --memory 88 --disk check-cold --tick 0
	check "one starts" ends 0 'check-cold runs on alpha' xd start check-cold --on alpha --yes
	check "and the other" ends 0 'check-live runs on alpha' xd start check-live --on alpha --yes
}

drop_all() {
	local h g
	for h in alpha beta; do
		for g in $guests; do
			drop_guest $h "$g--incoming"
			drop_guest $h "$g"
		done
	done
}

# Checks remove their guests' disks by hand, and the hosts outlive a run.
drop_records() {
	local h names
	names=$(xargs <<<"$guests" | tr ' ' '|')
	for h in alpha beta; do
		on $h "grep -lsE '^copy.vm.($names)\$' /var/lib/xendeck-copies/* | xargs rm -f"
	done
}

only_on() {
	local host=$1 other=$2 g
	shift 2
	for g; do guest_runs "$host" "$g" && not guest_runs "$other" "$g" || return; done
}

domain() { on "$1" xl domid "$2" 2>/dev/null; }
new_domain() { local d; d=$(domain "$1" "$2") && [ "$d" != "$3" ]; }
all_run() { for g in $guests; do guest_runs "$1" "$g" || return; done; }
state_is() { on "$1" xl list "$2" 2>/dev/null | awk 'NR > 1 { print $5 }' | grep -qE -- "$3"; }
memory_is() { [ "$(on "$1" xl list "$2" | awk 'NR > 1 { print $3 }')" = "$3" ]; }

# Every count is a line of its own in the guest's memory: one that is lost, or
# counted twice, shows for ever.
count_begin() {
	# shellcheck disable=SC2016 # for the guest's shell
	console_says "$1" "$2" '[ -e /n ] || { >/n; (n=0; while sleep 0.2; do n=$((n + 1)); echo $n >>/n; done) & }; echo counts-$((40 + 2))' counts-42
}

# count_of HOST GUEST: "LINES LAST WRONG". What the guest's kernel says meanwhile may
# be in the middle of the line: then it is asked again.
count_of() {
	# shellcheck disable=SC2016
	console_says "$1" "$2" \
		'awk "{ if (\$1 != NR) w++ } END { print \"counted\" \"-\" NR \":\" \$1 + 0 \":\" w + 0 \":\" }" /n' \
		'counted-[0-9]+:[0-9]+:[0-9]+:' | sed 's/.*counted-//; s/:[^:]*$//; s/:/ /g'
}

# count_whole HOST GUEST MIN: it goes on from there, and nothing is missing
count_whole() {
	local lines last wrong
	read -r lines last wrong <<<"$(count_of "$1" "$2")"
	echo "counted to ${last:-?}, after $3" | tee -a "$tmp/counts"
	[ "${last:-0}" -gt "$3" ] && [ "$lines" = "$last" ] && [ "$wrong" = 0 ]
}
