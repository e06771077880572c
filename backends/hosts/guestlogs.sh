# shellcheck shell=sh disable=SC2154
# Makes xenconsoled log the guests' consoles, from its next start on. Debian's init
# script passes XENCONSOLED_ARGS, and ignores the XENCONSOLED_TRACE of its own file.
# The service is not restarted, as that ends the QEMU which serves guests' disks.

# An admin's own --log counts as on: such logs are not ours to cut.
survey_guest_logs() {
	[ -f "$root/etc/default/xen" ] || return 0
	case $(setting /etc/default/xen XENCONSOLED_ARGS) in
	*--log*) fact setting guest-logs on ;;
	*) fact setting guest-logs off ;;
	esac
}

# TRIM-SCRIPT. The bound comes first. xenconsoled does not create its folder.
# shellcheck disable=SC2016
guest_logs_enable() {
	trim=/usr/local/sbin/xendeck-trim-guest-logs unit=xendeck-guest-logs units=$root/etc/systemd/system
	written='# Written by xendeck host add.'
	mkdir -p "$root/var/log/xen/console" "$root${trim%/*}" "$units/timers.target.wants" "$units/xen.service.wants"
	replace "$root$trim" printf '%s\n' '#!/bin/sh' "$written" "$1"
	chmod 755 "$root$trim"
	replace "$units/$unit.service" printf '%s\n' "$written" '[Unit]' 'Description=Trim the console logs of Xen guests' \
	    '[Service]' Type=oneshot "ExecStart=$trim" SyslogLevel=warning LogLevelMax=notice
	replace "$units/$unit.timer" printf '%s\n' "$written" '[Timer]' OnActiveSec=5min OnUnitActiveSec=5min
	ln -sf "../$unit.timer" "$units/timers.target.wants"
	ln -sf "../$unit.timer" "$units/xen.service.wants"
	replace "$root/etc/default/xen" awk -v line='XENCONSOLED_ARGS="$XENCONSOLED_ARGS --log=guest"' \
	    '{ print } END { print line }' "$root/etc/default/xen"
}
