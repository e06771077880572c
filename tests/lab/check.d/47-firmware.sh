# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: a guest boots by UEFI with Debian 11's OVMF, reboots, starts on the
# other host, and migrates live.
guests=new-uefi
cleanup() {
	storage_done
	[ -z "${swapped:-}" ] || { lab down && lab up alpha beta; }
}

debian11=$("$lab_dir/debian11") || exit 1
if qemu-system-x86_64 --version | grep -q 'version 7\.2'; then
	swapped=yes
	lab down
	PATH=$debian11/bin:$PATH lab up alpha beta
fi

hvm_ready
# With 192M, GRUB has no room for the kernel.
check "a disk is imported with the firmware" \
    xd import "$disks/small.raw" new-uefi --firmware "$debian11/usr/share/ovmf/OVMF.fd" -r 320M --vcpus 2 --on alpha --no-start
# In the lab, this firmware stalls while it polls a serial port or a keyboard, or catches up with its timer.
check "it gets AHCI, and no serial port, keyboard or NIC" \
    suit_emulation new-uefi 's/^vif.*/device_model_args_hvm = [ "-machine", "i8042=off" ]/
        /^vnc/s/= 1/= 0/; s/^serial.*/timer_mode = "no_missed_ticks_pending"/'
check "it starts" ends 0 'runs on alpha' xd start new-uefi --on alpha --keep-identity --yes
console_open new-uefi
check "its console shows a login" shows_login
check "root logs in" logs_in
check "it has booted by UEFI" replies 'cat /sys/firmware/efi/fw_platform_size' '^64$'
check "it has Xen's ACPI tables" replies 'dmesg | grep FACP' 'ACPI: FACP .*Xen'
check "it has two CPUs" replies 'cat /sys/devices/system/cpu/online' '^0-1$'

old=$(domain alpha new-uefi)
check "it reboots" xd reboot new-uefi --yes
check "it has a new domain" new_domain alpha new-uefi "$old"
console_open new-uefi
check "and comes back to its login" shows_login

check "it stops" xd stop new-uefi --yes
check "it starts on the other host" ends 0 'runs on beta' xd start new-uefi --on beta --yes
console_open new-uefi
check "it shows its login there" shows_login
check "root logs in there" logs_in
check "it gets a mark in its memory" replies 'echo mark >/mark; cat /mark' '^mark$'

check "it migrates live" xd migrate new-uefi --to alpha --yes
check "it runs there only" only_on alpha beta new-uefi
console_open new-uefi
check "it still has the mark" eventually 300 replies 'cat /mark' '^mark$' 30
