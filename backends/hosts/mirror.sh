# shellcheck shell=sh disable=SC2154
# The operations of server.sh that set a host up for DRBD with fencing.
handler=/usr/local/sbin/xendeck-fence-peer
no_data_handler=' pri-on-incon-degr "/usr/local/sbin/xendeck-no-data";'
no_data_option='  options { on-no-data-accessible suspend-io; }'

# Prints the packages that are missing.
mirror_check() {
	status=0
	xendeck ha-node has-fence-peer >/dev/null 2>&1 || status=$?
	[ $status != 2 ] || die 'its xendeck is too old for mirrors. Install this version with: xendeck ha enable'
	[ $status = 0 ] || die 'mirrors need HA on this host. First run: xendeck ha enable'
	modprobe drbd || die "its kernel has no DRBD module. Boot Debian's standard kernel"
	version=$(cat "$root/sys/module/drbd/version")
	case $version in
	8.4.*) ;;
	*) die "it runs DRBD $version, but mirrors need the kernel's own DRBD 8.4" ;;
	esac
	helper=$(cat "$root/sys/module/drbd/parameters/usermode_helper")
	[ "${helper##*/}" = drbdadm ] || die "DRBD runs no handler, as its usermode_helper is $helper. Remove that option from /etc/modprobe.d, and reboot"
	has drbdadm || echo drbd-utils
}

with_global() { # FILE OPTION
	if grep -Eqs '^[[:space:]]*global([[:space:]{]|$)' "$1"; then
		awk -v option="$2" '/^[ \t]*global/ { due = 1 }
		    due && /^[^#]*[{]/ { sub(/[{]/, "{\n\t" option ";"); due = 0 }
		    { print }' "$1"
	else
		echo "global { usage-count no; $2; }"
		cat "$1"
	fi
}

# NAME VALUE, unless the operator has set it. DRBD allows only one global section.
default_global() {
	global=$(grep -Els '^[[:space:]]*global([[:space:]{]|$)' "$root/etc/drbd.conf" "$common" "$root"/etc/drbd.d/*.res | head -n 1)
	global=${global:-$common}
	[ ! -e "$global" ] || grep -q "^[^#]*$1" "$global" || replace "$global" with_global "$global" "$1 $2"
}

# A guest may take its pages back while the network still sends them.
mirror_configure() {
	has drbdadm || die 'apt did not install drbd-utils'
	install_block_drbd
	echo 'options drbd disable_sendpage=1' | ha_put /etc/modprobe.d/xendeck-drbd.conf 644
	echo Y >"$root/sys/module/drbd/parameters/disable_sendpage"
	common=$root/etc/drbd.d/global_common.conf
	counted='^([^#]*usage-count)[[:space:]]+(yes|ask)'
	! grep -Eqs "$counted" "$common" || replace "$common" sed -E "s/$counted/\1 no/" "$common"
	# drbdadm would give up on the handler after 10 minutes, and on a busy dom0 after 5 s.
	default_global cmd-timeout-long 0
	default_global cmd-timeout-short 30
}

lvm_filter() { LVM_SYSTEM_DIR=$1 lvmconfig devices/global_filter 2>/dev/null || :; } # FOLDER

with_rules() { # FILE RULES
	if grep -Eqs '^[^#]*global_filter' "$1"; then
		sed -E "s#^([^#]*global_filter[[:space:]]*=[[:space:]]*\[)#\1 $2,#" "$1"
	elif grep -Eqs '^[[:space:]]*devices[[:space:]]*\{' "$1"; then
		sed -E "s#^[[:space:]]*devices[[:space:]]*\{#&\n\tglobal_filter = [ $2 ]#" "$1"
	else
		[ ! -e "$1" ] || cat "$1"
		printf '\ndevices {\n\tglobal_filter = [ %s ]\n}\n' "$2"
	fi
}

is_our_resource() { [ -e "$root/etc/drbd.d/xendeck-$1.res" ]; }

# LVM would show the guests' volume groups, and hang on a frozen disk. Our minors
# begin at 100; other resources may hold volume groups of this host. LVM uses a
# device if a rule accepts any of its names.
mirror_filter() {
	has lvmconfig || return 0
	rules='"r|^/dev/drbd[0-9][0-9][0-9]|"'
	# For pygrub, libxl attaches a disk that has a script to dom0.
	ls "$root"/sys/block/xvd* >/dev/null 2>&1 || rules="$rules, \"r|^/dev/xvd|\""
	advice="add $rules to global_filter in /etc/lvm/lvm.conf"
	case $(lvm_filter "$root/etc/lvm") in
	*drbd*) return ;;
	*'"a'?'.*'?'"'*) rules="$rules, \"r|^/dev/drbd/|\", \"r|^/dev/block/147:|\"" ;;
	esac
	for name in $(drbdadm sh-resources 2>/dev/null); do
		if ! is_our_resource "$name" && drbdadm sh-minor "$name" | grep -q '...'; then
			echo "no LVM filter, as it would hide DRBD $name. If that holds no volume group, $advice"
			return
		fi
	done
	conf=lvm.conf
	! grep -qs '^[^#]*global_filter' "$root/etc/lvm/lvmlocal.conf" || conf=lvmlocal.conf
	draft=$(mktemp -d)
	with_rules "$root/etc/lvm/$conf" "$rules" >"$draft/lvm.conf"
	filter=$(lvm_filter "$draft")
	rm -r "$draft"
	case $filter in
	*drbd*) replace "$root/etc/lvm/$conf" with_rules "$root/etc/lvm/$conf" "$rules" ;;
	*) die "cannot edit LVM's filter; $advice" ;;
	esac
}

# Only an active unit disconnects cleanly at a shutdown. The file keeps this start
# from adjusting the resources that run: see backends/hasetup/systemd_units.c.
mirror_enable() {
	ha_put /run/xendeck-drbd-runs 644 </dev/null
	trap 'rm -f "$root/run/xendeck-drbd-runs"' EXIT
	systemctl daemon-reload
	systemctl enable --now drbd.service >&2
	systemctl -q is-active drbd.service || die 'drbd.service did not start; see journalctl -u drbd'
}

# PATH: prints "ours". It fails for another resource that lacks the fencing.
mirror_owner() {
	case $1 in
	*/by-res/*) name=${1#*/by-res/} name=${name%%/*} ;;
	*) name=$(drbdadm sh-resource "minor-${1#/dev/drbd}") ;;
	esac
	if is_our_resource "$name"; then
		# Fencing trusts each side that is UpToDate, as a stale one may be until it connects.
		runs_fenced "$name" || drbdsetup events2 --now all | grep -F " name:$name " | grep -q connection:Connected ||
		    die "DRBD $name is not connected to its peer; see xendeck health"
		echo ours
	elif ! { runs_fenced "$name" && has_our_handler "$name"; }; then
		die "xendeck did not create DRBD $name. On both hosts, add disk { fencing resource-and-stonith; } handlers { fence-peer \"$handler\"; } and run: drbdadm adjust $name"
	fi
}

mirror_verify() { runs_fenced "${1##*/}" || die "DRBD ${1##*/} still runs without fencing"; } # PATH

runs_fenced() { drbdsetup show "$1" 2>/dev/null | grep -q resource-and-stonith; }
has_our_handler() { drbdadm dump "$1" | grep -qF "$handler"; }

# The resources that use the handler, each with what keeps it from losing that.
# Without fencing, a Consistent side would be UpToDate after the next boot.
survey_mirrors() {
	[ -e "$root$handler" ] || return 0
	for name in $(drbdadm sh-resources 2>/dev/null); do
		if ! is_our_resource "$name"; then
			! has_our_handler "$name" || fact mirror "$name" foreign
		elif grep -qF "$handler" "$root/etc/drbd.d/xendeck-$name.res"; then
			case $(drbdsetup events2 --now all | grep -F " name:$name ") in
			*'role:Primary suspended:fencing'*) fact mirror "$name" frozen ;;
			*' disk:Consistent'*) fact mirror "$name" stale ;;
			*) fact mirror "$name" ready ;;
			esac
		fi
	done
}

each_fenced() { # FUNCTION, which gets NAME FILE
	for resource in "$root"/etc/drbd.d/xendeck-*.res; do
		grep -qsF "$handler" "$resource" || continue
		name=${resource##*/xendeck-}
		"$1" "${name%.res}" "$resource"
	done
}

waits_for_data() { drbdsetup show "$1" 2>/dev/null | grep -q suspend-io; }

# Adds what drbd_print in host_drbd.sh now writes. "adjust" would also attach a failed
# disk, and reset the options of a migration.
update_resource() {
	grep -Eq 'options *[{]|pri-on-incon-degr' "$2" ||
	    replace "$2" sed "s|^ *handlers {|$no_data_option\n&$no_data_handler|" "$2"
	grep -qF "$no_data_option" "$2" && drbdsetup show "$1" 2>/dev/null | grep -q . || return 0
	waits_for_data "$1" || drbdsetup resource-options "$1" --on-no-data-accessible=suspend-io
	waits_for_data "$1" || die "DRBD $1 has not taken the option on-no-data-accessible"
}

unfence_resource() {
	! waits_for_data "$1" || drbdsetup resource-options "$1" --on-no-data-accessible=io-error
	! runs_fenced "$1" || drbdadm disk-options --fencing=dont-care "$1"
	! runs_fenced "$1" && ! waits_for_data "$1" || die "DRBD $1 still runs with fencing"
	replace "$2" sed -e 's/ fencing resource-and-stonith;//; s/ fence-peer "[^"]*";//' \
	    -e "s|$no_data_handler||; /^$no_data_option\$/d" "$2"
}

mirror_update() {
	set -- "$root"/etc/drbd.d/xendeck-*.res
	[ ! -e "$1" ] || install_block_drbd
	each_fenced update_resource
}

mirror_unfence() { each_fenced unfence_resource; }
