# shellcheck shell=bash disable=SC2154
# Sets the pair up in stages. With $RIG_SAVED, the running pair is saved there after
# each stage, and later runs go on from that.

saved_files=(key key.pub writes laptop/root/root)

# "host add" would want to install Xen.
create_pool() { must on "$1" sh -c 'vgcreate -qq vg0 /dev/vdb && lvcreate -qq -L 2G -T vg0/thin && sync'; } # HOST

stage_booted() {
	local - host
	set -e
	for host in alpha beta; do
		create_disks $host
		power_on $host
	done
	for host in alpha beta; do
		must wait_for 600 is_booted $host
		create_pool $host
	done
}

stage_armed() {
	reach booted
	writing_vm db alpha 256M
	pause=10 enable_ha
}

stage_mirrored() {
	local risk=(--shared-link)
	[ -z "${released:-}" ] || risk=() # 0.5.0 lacks the option
	reach armed
	must deck protect db --mirror "${risk[@]}" --yes
	must goes_on_writing alpha
	must wait_slowly 300 in_sync
}

tell_qemu() { socat -t 60 - "UNIX-CONNECT:$R/$1/monitor" <<<"$2"; } # HOST COMMAND
qemu_says() { tell_qemu "$1" "info $2" | grep -q "$3"; }           # HOST TOPIC REGEX

tell_both() { # COMMAND
	tell_qemu alpha "$1" >/dev/null
	tell_qemu beta "$1" >/dev/null
}

continue_pair() {
	local host
	tell_both cont
	for host in alpha beta; do
		must wait_for 120 on $host true
		must on $host date -s "@$EPOCHREALTIME" >/dev/null
	done
}

save_pair() { # FOLDER
	local host draft
	mkdir -p "$RIG_SAVED"
	draft=$(mktemp -d "$1.XXXXXX") || exit 2
	tell_both stop
	tell_both 'migrate_set_parameter max-bandwidth 10G'
	for host in alpha beta; do
		tell_qemu $host "migrate -d \"exec:cat >'$draft/$host.memory'\"" >/dev/null
		must wait_for 300 qemu_says $host migrate 'status: completed'
		must qemu-img convert -U "$R/$host/root.qcow2" "$draft/$host.root"
		must qemu-img convert -U "$R/$host/data.qcow2" "$draft/$host.data"
	done
	must tar -C "$R" -cf "$draft/files.tar" "${saved_files[@]}"
	cp "$RIG_PROGRAM" "$draft/xendeck"
	mv -T "$draft" "$1" || rm -r "$draft" # another run was first
	continue_pair
}

# An upgrade, which must not restart the VM.
replace_xendeck() {
	local starts program=/usr/local/bin/xendeck
	starts=$(grep -c ^found $R/writes)
	must deck ha enable --yes
	must test "$(grep -c ^found $R/writes)" = "$starts"
	must find_guard
	must wait_slowly 300 on "$guard" sh -c \
	    "test $program -ef /proc/\$(systemctl show -P MainPID xendeck-ha-guard)/exe"
	must wait_slowly 300 is_armed
}

resume_pair() { # FOLDER
	local host
	must tar -C "$R" -xf "$1/files.tar"
	for host in alpha beta; do
		must qemu-img create -q -f qcow2 -F raw -b "$1/$host.root" "$R/$host/root.qcow2"
		must qemu-img create -q -f qcow2 -F raw -b "$1/$host.data" "$R/$host/data.qcow2"
		ln -s "$1/$host.memory" "$R/$host/memory"
		power_on $host
	done
	for host in alpha beta; do
		must wait_for 300 qemu_says $host status 'paused[^(]*$'
	done
	continue_pair
	[ "${1##*/}" = booted ] || cmp -s "$RIG_PROGRAM" "$1/xendeck" || replace_xendeck
}

reach() { # STAGE
	if [ -z "${RIG_SAVED:-}" ]; then
		"stage_$1"
	elif [ -d "$RIG_SAVED/$1" ]; then
		resume_pair "$RIG_SAVED/$1"
	else
		"stage_$1"
		save_pair "$RIG_SAVED/$1"
	fi
	say "the pair is $1"
}

# booted: each host has the thin pool vg0/thin. armed: the VM db writes on alpha,
# under "ha enable". mirrored: db is mirrored, on minor 100.
pair() { # STAGE
	[ -z "${RIG_SAVED:-}" ] || RIG_SAVED=$(realpath -m "$RIG_SAVED")
	install_pair
	reach "$1"
}
