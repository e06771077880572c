# shellcheck shell=bash
# Takes the place of ../rig.sh for a pair, alpha and beta, whose hosts have their own
# kernel in QEMU, with real DRBD and thin LVM. It adds to $R:
#
#   vmlinux, initrd          what they boot
#   writes                   the log of the guests; see guest.py
#   HOST/{root,data}.qcow2   its disks. HOST/root/ is only what was installed
#   HOST/console             its kernel's and its system's log

MORE_PACKAGES=$(realpath "$(dirname "${BASH_SOURCE[0]}")/packages")
export MORE_PACKAGES
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "${BASH_SOURCE[0]}")/../rig.sh"
need qemu-system-x86_64 qemu-img xz zstd python3
# shellcheck source=tests/cluster/drbd/install.sh
. "$rig/drbd/install.sh"
# shellcheck source=tests/cluster/drbd/stages.sh
. "$rig/drbd/stages.sh"

# Prints as "Primary/Secondary UpToDate/UpToDate Connected", and " frozen" if so.
drbd_state() { # HOST
	on "$1" cat /proc/drbd |
	    awk -F '[ :]+' '$1 == 100 { print $5, $7, $3 ($NF ~ /^s/ ? " frozen" : "") }'
}

drbd_is() { drbd_state "$1" | grep -qE "$2"; } # HOST REGEX
in_sync() { drbd_is alpha 'UpToDate/UpToDate Connected$'; }
writes_of() { grep -c "^wrote $1 " $R/writes; }          # HOST
has_written() { [ "$(writes_of "$1")" -ge "$2" ]; }      # HOST COUNT

limits=() # options of referee.py
referee() { python3 -B "$rig/drbd/referee.py" "${limits[@]}" "${1:-$R/writes}"; } # [LOG]

# Waits for ten further acknowledgements.
goes_on_writing() { wait_for 600 has_written "$1" $(($(writes_of "$1") + 10)); } # HOST

# Starts a VM on a new thin volume.
writing_vm() { # NAME HOST SIZE
	must on "$2" lvcreate -qq -V "$3" -T vg0/thin -n "$1"
	must on "$2" dd of="/etc/xen/$1.cfg" conv=fsync status=none <<-END
		name = "$1"
		uuid = "$(</proc/sys/kernel/random/uuid)"
		memory = 128
		disk = [ '/dev/vg0/$1,raw,xvda,rw' ]
	END
	must on "$2" xl create "/etc/xen/$1.cfg"
}
