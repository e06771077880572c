# shellcheck shell=sh
# A host's part in a rolling update. Tests set UPDATE_ROOT.

update_log=${UPDATE_ROOT:-}/var/log/xendeck-update.log
update_marks=${UPDATE_ROOT:-}/var/lib/xendeck-update

require_empty() {
	domains=$(xl list) || die 'cannot list the domains'
	guest=$(printf '%s\n' "$domains" | awk 'NR > 2 { print $1; exit }')
	[ -z "$guest" ] || die "$guest still runs there"
}

boot_id() { read -r id <"${UPDATE_ROOT:-}/proc/sys/kernel/random/boot_id" && echo "$id"; }

# HOSTNAME TEXT: writes the mark of an unfinished update; no text removes it.
update_mark() {
	case $1 in '' | .* | */*) die "invalid host name '$1'" ;; esac
	mkdir -p "$update_marks"
	if [ -n "$2" ]; then
		printf '%s\n' "$2" >"$update_marks/.$1"
		sync "$update_marks/.$1"
		mv -f "$update_marks/.$1" "$update_marks/$1"
	else
		rm -f "$update_marks/$1"
	fi
	sync "$update_marks" "${update_marks%/*}"
}

# The inventory's lines about updates. A damaged mark must not fail the listing.
update_list() {
	printf 'update\tboot\t%s\n' "$(boot_id 2>/dev/null)"
	for mark in "$update_marks"/*; do
		[ -e "$mark" ] || continue
		read -r text <"$mark" || text=unreadable
		printf 'update\tmark\t%s\t%s\n' "${mark##*/}" "$text"
	done
}

# Prints a process that has a lock of apt or dpkg, if there is one.
apt_holder() {
	locks=$(lslocks --noheadings --raw --notruncate -o PATH,COMMAND,PID) || die 'cannot list the file locks'
	for lock in lib/dpkg/lock-frontend lib/dpkg/lock lib/apt/lists/lock cache/apt/archives/lock; do
		printf '%s\n' "$locks" | awk -v path="$(readlink -m "${UPDATE_ROOT:-}/var/$lock")" \
		    '$1 == path { print $2 " (process " $3 ")" }'
	done | sed -n 1p
}

update_note() { printf '%s: %s\n' "$(date)" "$1" >>"$update_log"; } # TEXT

# COMMAND LOCK-SECONDS empty|any: it survives a lost connection, and a second one waits for it.
# DPKG_FORCE replaces dpkg's defaults, so it repeats them. With confdef, dpkg would
# ignore a --force-confnew of the command. apt(8) has a lock timeout of its own.
update() {
	trap '' HUP PIPE
	exec 9>>"$update_log"
	flock -w 7200 9 || die 'an earlier update is still running'
	[ "${3:-}" = any ] || require_empty
	update_note "$1"
	settings=$(mktemp)
	trap 'rm -f "$settings"' EXIT
	[ -z "${APT_CONFIG:-}" ] || cat "$APT_CONFIG" >"$settings"
	printf '\n%sDPkg::Lock::Timeout "%s";\n' '' "$2" Binary::apt:: "$2" >>"$settings"
	chmod 644 "$settings"
	status=0
	(
		umask 022
		export DEBIAN_FRONTEND=noninteractive APT_CONFIG="$settings"
		export DPKG_FORCE="${DPKG_FORCE:-security-mac,downgrade},confold"
		exec sh -c "$1"
	) </dev/null >>"$update_log" 2>&1 9>&- || status=$?
	[ $status = 0 ] || die "the command exited with $status: $(tail -n 1 "$update_log" | cut -c 1-120) (see $update_log)"
	echo updated
}

# A plain sync would wait for a hung share.
sync_system() {
	for folder in /etc /usr /var /boot /boot/efi; do [ ! -d $folder ] || sync -f $folder; done
}

# A Primary whose own disk has failed, or is behind, reads from this host.
require_unneeded() {
	needed=$(timeout 20 drbdsetup events2 --now all 2>/dev/null | awk '
	    $2 == "connection" && / role:Primary/ { used[$3] = 1 }
	    $2 == "peer-device" && used[$3] && !/ peer-disk:UpToDate| peer-client:yes/ { print substr($3, 6); exit }')
	[ -z "$needed" ] || die "it has the only current data of DRBD $needed, which is in use; see xendeck protection"
}

# Mirrors need DRBD 8.4, also in the newest kernel, which GRUB boots by default.
require_known_drbd() {
	grep -qs xendeck-fence-peer /etc/drbd.d/xendeck-*.res || return 0
	kernel=$(printf '%s\n' "${UPDATE_ROOT:-}"/boot/vmlinuz-* | sed -n 's,.*/vmlinuz-\([0-9]\),\1,p' | sort -V | tail -n 1)
	kernel=${kernel:-$(uname -r)}
	version=$(modinfo -k "$kernel" -F version drbd) ||
	    die "not rebooted: its mirrors need DRBD 8.4, but modinfo finds no DRBD for Linux $kernel. Remove that kernel, then repeat this command"
	case $version in
	8.4.*) ;;
	*) die "not rebooted: its mirrors need DRBD 8.4, but Linux $kernel has DRBD ${version:-of an unknown version}. Remove that kernel or drbd-dkms, then repeat this command" ;;
	esac
}

shut_down() {
	require_empty
	require_unneeded
	require_known_drbd
	systemctl poweroff
}

# A new release of Xen may have removed the tools of the running one, so a failure
# of xl is no obstacle here.
restart() {
	! xl list >/dev/null 2>&1 || require_empty
	require_unneeded
	require_known_drbd
	sync_system
	reboot
}
