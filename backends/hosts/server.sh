# shellcheck shell=sh
# One operation of a server's set-up: OPERATION [ARGUMENT...]. The other scripts of
# servercall.c come before this file. Tests set UPDATE_ROOT.
set -eu
umask 022
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL=C LVM_SUPPRESS_FD_WARNINGS=1
root=${UPDATE_ROOT:-}
home=~root
keys=$root$home/.ssh
trial=$root/run/xendeck-bridge
# shellcheck disable=SC2034
grub=$root/boot/grub boot_trial=$root/etc/default/grub.d/00-xendeck-trial.cfg
disc_line='^[[:space:]]*deb[^#]*[[:space:]]cdrom:'
hook=$root/etc/xen/scripts/vif-post.d/xendeck.hook
thin_hook=$root/etc/initramfs-tools/hooks/xendeck-thin
sysctl=$root/etc/sysctl.d/99-xendeck.conf
# shellcheck disable=SC2034
tab='	'

die() {
	printf '%s\n' "$1" >&2
	exit 1
}
has() { command -v "$1" >/dev/null; }
runs_xen() { grep -qsx xen "$root/sys/hypervisor/type"; }
fact() { [ -z "$3" ] || printf '%s\t%s\t%s\n' "$@"; }
addresses() { ip -o address show "$@" scope global | awk '!/ temporary/ { sub("/.*", "", $4); print $4 }'; }

# FILE COMMAND...: what the command prints replaces the file, whole or not at all.
replace() {
	file=$(readlink -m "$1")
	new=${file%/*}/.xendeck.$$
	shift
	trap 'rm -f "$new"' EXIT
	[ ! -e "$file" ] || cp -a "$file" "$new"
	"$@" >"$new"
	sync "$new"
	mv -f "$new" "$file"
	sync "${file%/*}"
}

# --- Xen and storage ---

# shellcheck disable=SC2016
assign() { # FILE KEY VALUE
	replace "$root$1" awk -v key="$2" -v line="$2=\"$3\"" '$0 ~ "^[ \t]*" key "[ \t]*=" { $0 = line; found = 1 }
	    { print }
	    END { if (!found) print line }' "$root$1"
}

limit_dom0() { # OPTION
	mkdir -p "$root/etc/default/grub.d"
	replace "$root/etc/default/grub.d/xendeck.cfg" printf '%s\n' '# Written by xendeck host add.' \
	    "GRUB_CMDLINE_XEN_DEFAULT=\"\$GRUB_CMDLINE_XEN_DEFAULT $1\""
	grub_update
}

disable_discs() {
	disc_sources | while IFS= read -r list; do
		replace "$list" sed "/$disc_line/s/^/# /" "$list"
	done
}

# [ACTION...]: finds the ISOs in CONF_ISOS that not only root can read. Other programs
# may use another storage.isos. The folder stays open, as a plain login lists it.
open_isos() {
	[ ! -d "$root/var/lib/xendeck-isos" ] ||
	    find "$root/var/lib/xendeck-isos" -maxdepth 1 -type f -iname '*.iso' -perm /077 "$@"
}

protect_isos() { open_isos -exec chmod go= {} +; }

# Without --yes and without input, LVM refuses a disk that has a signature.
create_group() { vgcreate "$1" "$2" </dev/null; } # NAME DEVICE

create_pool() { # GROUP NAME KIB METADATA-KIB CHUNK-KIB
	lvcreate --yes --type thin-pool --zero y -L "$3k" --poolmetadatasize "$4k" --chunksize "$5k" -n "$2" "$1"
}

# HOOK-TEXT. The file tells the survey that the initrd has the change.
shorten_thin_check() {
	replace "$thin_hook" printf '%s\n' '#!/bin/sh' '# Written by xendeck host add.' "$1"
	chmod 755 "$thin_hook"
	update-initramfs -u </dev/null || { rm "$thin_hook" && exit 1; }
	sync -f "$root/boot"
}

# --- The bridge: see bridge_trial.sh ---

# FILE NIC BRIDGE SECONDS SCRIPT NEW-TEXT. A DHCP client must outlive the unit.
bridge_try() {
	[ ! -e "$trial/result" ] || rm -r "$trial"
	mkdir -m 700 "$trial"
	trap 'rm -r "$trial"' EXIT
	printf %s "$6" >"$trial/new"
	cp "$1" "$trial/old"
	printf %s "$5" >"$trial/script"
	ifquery -i "$trial/new" "$3" >/dev/null
	# dhclient keeps its identity in each interface's lease file.
	for leases in "$root/var/lib/dhcp/dhclient" "$root/var/lib/dhcp/dhclient6"; do
		[ ! -f "$leases.$2.leases" ] || sed -n '/^default-duid /p' "$leases.$2.leases" >"$leases.$3.leases"
	done
	systemd-run --quiet --collect -p KillMode=process sh "$trial/script" "$trial" "$1" "$2" "$3" "$4"
	for _ in $(seq 20); do
		[ -e "$trial/lock" ] || sleep 1
	done
	[ -e "$trial/lock" ] || die 'the trial of the bridge did not begin'
	trap - EXIT
}

# FILE: makes a bridge that is up permanent. It prints the result, once there is one.
bridge_keep() {
	[ -d "$trial" ] || die 'the trial of the bridge did not begin, or a reboot has undone it'
	exec 9>"$trial/lock"
	flock -n 9 || return 0
	if [ -e "$trial/up" ] && [ ! -e "$trial/result" ]; then
		cmp -s "$1" "$trial/old" || die "$1 was edited meanwhile, so the bridge will be undone"
		cp "$trial/old" "$root/etc/network/interfaces.before-xendeck"
		replace "$1" cat "$trial/new"
		echo kept >"$trial/result"
	fi
	[ ! -e "$trial/result" ] || cat "$trial/result"
}

# --- Routed and NAT guests: see vif_hook.sh ---

# HOOK-TEXT. With the sysctl file of 0.5.0, the host would route for anybody.
forward() {
	mkdir -p "${hook%/*}"
	replace "$hook" printf '%s\n' '# Written by xendeck host add.' "$1"
	chmod 755 "$hook"
	rm -f "$sysctl"
}

# --- SSH between hosts ---

# OPTIONS ADDRESS: prints "works", or why not.
# shellcheck disable=SC2086 # it splits
login() {
	if complaint=$(set -f && ssh -n $1 -- "$2" true 2>&1); then
		echo works
	else
		printf '%s\n' "${complaint:-ssh has failed}" | tail -n 1 | tr -d '\r'
	fi
}

# OPTIONS ADDRESS: its name in known_hosts.
# shellcheck disable=SC2086
known_name() {
	settings=$(set -f && ssh -G $1 -- "$2" true)
	printf '%s\n' "$settings" | awk '{ value[$1] = $2 }
	    END {
		if ("hostkeyalias" in value) print value["hostkeyalias"]
		else if (value["port"] == 22) print value["hostname"]
		else print "[" value["hostname"] "]:" value["port"]
	    }'
}

# xl migrate runs plain ssh, which tries these keys.
user_key() {
	(umask 077 && mkdir -p "$keys")
	for type in ed25519 ecdsa rsa; do
		[ -e "$keys/id_$type" ] || ssh-keygen -q -t $type -N '' -f "$keys/id_$type" </dev/null
		key=$(ssh-keygen -y -P '' -f "$keys/id_$type" 2>/dev/null) || continue
		printf '%s\n' "$key" | cut -d ' ' -f 1,2
		return
	done
	die "every SSH key of root has a passphrase"
}

host_keys() { cut -d ' ' -f 1,2 "$root"/etc/ssh/ssh_host_*_key.pub; }

marked_text() { # FILE MARK [LINE...]
	mark=$2
	[ ! -e "$1" ] || mark=" $mark" awk 'substr($0, length($0) - length(ENVIRON["mark"]) + 1) != ENVIRON["mark"]' "$1"
	shift 2
	for line; do printf '%s %s\n' "$line" "$mark"; done
}

# NAME MARK [LINE...]: they replace the lines of that file in ~/.ssh that end with
# the mark. It prints how many such lines there are then.
mark_lines() {
	list=$keys/$1
	shift
	umask 077
	mkdir -p "$keys"
	exec 9<"$keys"
	flock -w 60 9
	replace "$list" marked_text "$list" "$@"
	mark=" $1" awk 'substr($0, length($0) - length(ENVIRON["mark"]) + 1) == ENVIRON["mark"] { n++ }
	    END { print n + 0 }' "$list"
}

case $1 in
survey | programs_survey | programs_get_package | addresses | login | known_name | host_keys) "$@" ;;
assign | disable_discs | grub_* | guest_logs_enable | limit_dom0 | protect_isos | create_group | create_pool | shorten_thin_check | bridge_try | bridge_keep | forward | user_key | mark_lines | ha_* | mirror_* | store_* | programs_*)
	trap '' HUP PIPE
	"$@"
	;;
*) die "unknown operation $1" ;;
esac
