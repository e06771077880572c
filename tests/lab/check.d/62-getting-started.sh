# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: the commands of getting-started.md are typed for two plain
# Debian servers. A host loses power, and the guest fails back. Then the other host
# loses power, and one boots alone. Last, the guest is mirrored. CASES chooses among
# failback, lone and mirror. With HOSTS=stock, the servers have Xen and all packages already.
guests=web1 disk=/dev/vg0/web1-xvdb address=10.77.0.141 writer_disks=/dev/xvdb
cleanup() {
	kill "${bmcs[@]}"
	tmux -L "$screen" kill-server
	unset XENDECK_LAB_MEM XENDECK_LAB_DOM0 XENDECK_LAB_SSH_WAIT
	stock_done
	rm -rf "$tmp"
}

# Only the example's names, addresses, files and sizes differ.
commands() {
	sed -n '/^## From two/,/^## Hosts/ s/^    xendeck/xendeck/p' "$lab_dir/../../share/doc/getting-started.md" |
	    sed "s/adler/alpha/; s/falke/beta/; s/192.0.2.30/$address/; s/192.0.2.1/10.77.0.254/
	        s/debian-[^ ]*/tiny.tar/; s|~/.ssh|$state|; s/-r 2G -f 20G/-r 224M -f 64M,32M/"
}

# Answers the question on the screen. Succeeds when the command has ended.
answer() {
	local shown last host word
	shown=$(tmux -L "$screen" capture-pane -pJ -S - | grep .)
	[ "$shown" != "${answered:-}" ] || return
	answered=$shown
	last=$(tail -n 1 <<<"$shown" | sed 's/ *$//')
	host=$(sed -n 's/.*the power of \(.*\)?.*/\1/p' <<<"$shown" | tail -n 1)
	case $last in
	'exit code '*) echo "$shown" && return ;;
	Agent*:) word= ;;
	Address:) word=10.77.0.254 ;;
	User*:) word=fence ;;
	'All other options'*:) word="lanplus=1 cipher=3 ipport=900$(host_number "$host")" ;;
	Password*:) word=labonly ;;
	*'[y/N]') word=y ;;
	'Verify now? [Y/n]') word=y ;;
	*Type*'to confirm:') word=${last##*Type } word=${word%% *} ;;
	*) return 1 ;;
	esac
	screen_keys "${word//\"/}" Enter
	return 1
}

typed() {
	tmux -L "$screen" respawn-pane -k "$1; echo exit code \$?; cat" \; clear-history
	says '^exit code 0' eventually 5400 answer
}

# As on an admin machine with the hosts' release, so that they get copies of its programs.
admin_of_suite() {
	[ -n "${XENDECK_LAB_SUITE:-}" ] || return 0
	local program root
	program=$("$lab_dir/agent" "$build" xendeck)
	root=${program%/*/*} build=$tmp/admin
	install -D /dev/stdin "$build/xendeck" <<-END
	#!/usr/bin/env -S unshare --mount sh -e
	for dir in /dev /proc ${tmp@Q} ${state@Q}; do mount --mkdir --rbind "\$dir" ${root@Q}"\$dir"; done
	exec chroot ${root@Q} env -C ${tmp@Q} ${program#"$root"} "\$@"
	END
}

plain_hosts() {
	plain_ready
	for h in alpha beta; do eventually 120 on $h 'vgcreate -qq vg0 /dev/vdb'; done
}

stock_hosts() {
	export XENDECK_LAB_DOM0=1024
	build=$(cd "$lab_dir/../.." && cd "${B:-build}" && pwd)
	stock_ready
	use_lab_ssh
	on alpha vgremove -qq vgs # the guide's servers share no disk
	for h in alpha beta; do
		lasting_group $h vg0 4G
		stock_for_ha $h
	done
}

case_failback() {
	loses_power alpha beta
	check "alpha returns" is_back alpha beta
	check "with its backup store" ends_when_free . backup verify web1 --store on-alpha
	check "the guest fails back" ends_when_free . failback alpha --yes
	check "to alpha only" only_on alpha beta web1
	check "without a gap" records_whole $address alpha "$disk"
	check "and is protected" is_protected alpha
}

case_lone() {
	moves_to beta
	loses_power beta alpha
	boots_alone beta alpha
	moves_to beta
}

loses_nothing() { soon says '^web1 .*mirrored, loses nothing' xd protection; }

mirror_moves_to() { # HOST
	check "it moves to $1, live" ends_when_free . migrate web1 --to "$1" --yes
	check "without a gap" records_whole $address "$1" "$disk"
	for h in alpha beta; do
		check "$h allows one Primary again" not says 'allow-two-primaries.*yes' on $h drbdsetup show all
	done
	check "and it would lose nothing" loses_nothing
}

# COMMAND...: sets $replicated to the last record that was seen meanwhile. If the writer
# resumed at an earlier one, the old records would hide a loss of new ones.
following_writer() {
	local follower
	touch "$tmp/follow"
	while [ -e "$tmp/follow" ]; do
		has_written $address || :
		sleep 4
	done &
	follower=$!
	"$@"
	rm "$tmp/follow"
	wait $follower
	replicated=$(<"$tmp/seen-$address")
}

case_mirror() {
	local host=alpha peer=beta
	guest_runs alpha web1 || host=beta peer=alpha

	following_writer check "the guest gets a mirror" ends_when_free . protect web1 --mirror --shared-link --yes
	disk=$(on $host drbdadm sh-dev web1-xvdb)
	restarts_on $host
	check "it would lose nothing" loses_nothing
	mirror_moves_to $peer
	mirror_moves_to $host

	check "it is protected" is_protected $host
	replicated=$(eventually 120 seen)
	lab power $host off
	restarts_on $peer
	check "Pacemaker has fenced $host" says "$host.*success" on $peer stonith_admin --history $host
	check "$host returns" lab up $host
	check "and catches up" loses_nothing
	check "the guest runs only on $peer" only_on $peer $host web1
	check "and has written without a gap" records_whole $address $peer "$disk"
}

# Logins that time out and are repeated would swamp a host whose guest boots.
export XENDECK_LAB_MEM=2048 XENDECK_LAB_SSH_WAIT=60
tmp=$(mktemp -d)
tiny_root
"${HOSTS:-plain}_hosts"
conf=$tmp/xendeck/xendeck.conf screen=xendeck-lab-$BASHPID
admin_of_suite
ln -s "$build/xendeck" "$tmp/bin"
in_lan env SHELL=/bin/sh XDG_CONFIG_HOME="$tmp" XDG_STATE_HOME="$tmp/state" \
    tmux -L "$screen" -f /dev/null new-session -d -c "$tmp" -x 200 cat >/dev/null 2>&1
for h in alpha beta; do bmc_start $h; done

mapfile -t lines < <(commands)
check "the guide has five commands" test ${#lines[@]} = 5
for line in "${lines[@]}"; do
	check "$line" typed "$line"
	case $line in
	*'host add'*)
		ssh_forget alpha
		ssh_forget beta
		pair_settings
		for h in alpha beta; do check "$h has its agent" ends 0 '^stats +libxenstat$' xd info $h; done
		;;
	*'ha enable')
		check "it has verified both fence devices" grep -q 'All fence devices are verified' <(tmux -L "$screen" capture-pane -pJ -S -)
		ssh_forget alpha
		ssh_forget beta
		check "the guest runs again" soon guest_runs alpha web1
		check "HA is armed" status_says 'HA armed'
		check "guard returns to the guest's host" on alpha xendeck ha-node take-guard
		echo 0 >"$tmp/seen-$address"
		check "the guest writes" writer_resume alpha web1 $address
		;;
	*'protect --all') check "the guest would fail over" is_protected alpha ;;
	*protection) pause=60 check "and is protected" eventually 2400 spaced says '^web1 +yes' xd protection ;;
	esac
done
check "rounds get rarer" ends 0 . xd protect web1 --replica auto --every 30m --max-loss 2h --yes

for name in ${CASES:-failback lone mirror}; do "case_$name"; done
