# shellcheck shell=bash disable=SC2154
# Xen's hotplug script for a disk on DRBD, whose target names the resource. It makes
# this side Primary while a guest has the disk. See docs/misc/block-scripts.txt in
# Xen's source, and drbdadm(8).
# shellcheck source=/dev/null
. "$(dirname "$0")/block-common.sh"

resource=$(xenstore_read "$XENBUS_PATH/params")
resource=${resource#drbd:} # libvirt passes the prefix on
[[ $resource != -* && $resource != all ]] || fatal "$resource is not a DRBD resource"

# DRBD 8.4 prints the peer's role too, after a slash.
is_primary() { [[ $(drbdadm role "$resource") == Primary* ]]; }

attach() {
	local device why
	device=$(drbdadm sh-dev "$resource") || fatal "DRBD $resource is not configured on this host"
	[[ $device != *$'\n'* ]] || fatal "DRBD $resource has several volumes; name one, as in $resource/0"
	if ! is_primary; then
		# drbdadm may give up on a promotion that then succeeds.
		why=$(drbdadm primary "$resource" 2>&1) || is_primary ||
		    fatal "cannot promote DRBD $resource: $why"
	fi
	write_dev "$device"
}

# DRBD refuses while a device is open, as udev's is for a moment.
detach() {
	local pause why
	for pause in 0 0.5 1 2; do
		sleep $pause
		is_primary || return 0
		! why=$(drbdadm secondary "$resource" 2>&1) || return 0
	done
	fatal "DRBD $resource stays Primary: $why"
}

if [ "$command" = add ]; then attach; else detach; fi
