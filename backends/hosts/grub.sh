# shellcheck shell=sh disable=SC2154
# The first boot into Xen is a trial. Debian's xen.cfg makes Xen GRUB's default as
# soon as it is installed; $boot_trial is read before it, and prevents that.

# Prints the value that update-grub would see during a trial.
# shellcheck disable=SC1090,SC2034
grub_setting() ( # NAME
	set +eu
	for file in "$root"/etc/default/grub "$root"/etc/default/grub.d/*.cfg; do
		XEN_OVERRIDE_GRUB_DEFAULT=0
		[ ! -f "$file" ] || . "$file" </dev/null >/dev/null 2>&1
	done
	eval "printf %s \"\$$1\"" | tr '\t\n' '  '
)

grub_variable() { [ ! -e "$grub/grubenv" ] || grub-editenv "$grub/grubenv" list | sed -n "s/^$1=//p"; }

# NUMBER, TITLE or ID. GRUB takes the first entry in place of an unknown one.
is_xen_entry() {
	case $1 in saved | *saved_entry*) set -- "$(grub_variable saved_entry)" ;; esac
	entry=${1%%>*} awk -F "'" '/^(menuentry|submenu) / {
		named = ENVIRON["entry"] == n + 0 || ENVIRON["entry"] == $2 || ENVIRON["entry"] == $(NF - 1)
		if (!n++ || named) xen = /--class xen|^submenu .*Xen/
		if (named) exit
	    }
	    END { exit !xen }' "$grub/grub.cfg"
}

xen_is_default() { is_xen_entry "$(sed -n 's/^ *set default="\(.*\)"$/\1/p' "$grub/grub.cfg" | tail -n 1)"; }

# GRUB must clear the one-time entry itself: see "Environment block" in its manual.
why_no_trial() {
	if ! layers=$(timeout 60 grub-probe -t abstraction "$grub") || ! format=$(timeout 60 grub-probe -t fs "$grub"); then
		echo 'grub-probe fails for /boot/grub'
		return
	fi
	case $layers:$format in
	*[a-z]*:*) echo 'GRUB cannot write to /boot on RAID, LVM or LUKS' ;;
	*:btrfs | *:zfs) echo "GRUB cannot write to /boot on $format" ;;
	*) ! is_xen_entry "$(grub_setting GRUB_DEFAULT)" || echo 'your settings make Xen the default of GRUB' ;;
	esac
} 2>/dev/null

survey_grub() {
	[ -f "$grub/grub.cfg" ] || return 0
	fact xen next "$(grep -m 1 '^[[:space:]]*multiboot' "$grub/grub.cfg" | tr '\t' ' ')"
	fact xen settings "$(grub_setting GRUB_CMDLINE_XEN) $(grub_setting GRUB_CMDLINE_XEN_DEFAULT)"
	[ ! -e "$boot_trial" ] || fact grub trial yes
	if [ -s "$boot_trial" ] && ! xen_is_default; then
		fact grub fallback yes
	elif ! runs_xen; then
		fact grub no-trial "$(why_no_trial)"
	fi
}

grub_update() {
	update-grub
	sync -f "$grub"
}

grub_scan_ucode() {
	mkdir -p "$root/etc/default/grub.d"
	# shellcheck disable=SC2016
	case "$(grub_setting GRUB_CMDLINE_XEN) $(grub_setting GRUB_CMDLINE_XEN_DEFAULT)" in
	*ucode=*) ;;
	*) replace "$root/etc/default/grub.d/xendeck-ucode.cfg" printf '%s\n' '# Written by xendeck host add.' \
	    'GRUB_CMDLINE_XEN_DEFAULT="$GRUB_CMDLINE_XEN_DEFAULT ucode=scan"' ;;
	esac
	grub_update
}

grub_hold() {
	mkdir -p "${boot_trial%/*}"
	replace "$boot_trial" printf '%s\n' '# xendeck host add removes this file when Xen has booted.' XEN_OVERRIDE_GRUB_DEFAULT=0
	! xen_is_default || grub_update
}

grub_try_xen() {
	entry=$(awk -F "'" '/^menuentry .*--class xen/ { print $(NF - 1); exit }' "$grub/grub.cfg")
	[ -n "$entry" ] || die "GRUB's menu has no entry for Xen; run update-grub there"
	[ -e "$grub/grubenv" ] || grub-editenv "$grub/grubenv" create
	grub-reboot "$entry"
	[ "$(grub_variable next_entry)" = "$entry" ] || die 'grub-reboot reported no error, but had no effect'
}

# The empty file marks the trial as open until the menu is right.
grub_keep_xen() {
	runs_xen || die 'it no longer runs Xen'
	: >"$boot_trial"
	grub_update
	xen_is_default ||
	    die "Xen works, but is not GRUB's default; set GRUB_DEFAULT to its entry at the end of /etc/default/grub.d/xen.cfg"
	grub_end_trial
}

grub_end_trial() {
	rm "$boot_trial"
	sync "${boot_trial%/*}"
}
