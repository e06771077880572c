# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: a UEFI-only disk in RHEL's layout boots with a BIOS, also after a
# kernel update. Its second kernel runs without PV drivers, and xendeck reboots it.
guests=new-rhel
cleanup() { storage_done; }

hvm_ready
check "the disk is imported" ends 0 'added a BIOS boot loader' \
    xd import "$disks/rhel.raw" new-rhel -r 256M --on beta --no-start
check "it gets AHCI" suit_emulation new-rhel
check "it starts" ends 0 'runs on beta' xd start new-rhel --on beta --keep-identity --yes
console_open new-rhel
check "its console shows a login" shows_login
check "root logs in" logs_in
check "that console is the serial port" replies tty '^/dev/ttyS0'
check "its root is on LVM" replies 'grep xfs /proc/mounts' '^/dev/mapper/rhel-root / xfs'
check "it runs the first kernel" replies 'cut -c -40 /proc/cmdline' 'vmlinuz-5.14.1 '
check "it installs a second one" replies 'sh -e /update && echo installed' '^installed'

check "with PV drivers, Xen would reboot it" eventually 120 says 'xl reboot' xd reboot new-rhel --dry-run
check "it reboots" xd reboot new-rhel --yes
console_open new-rhel
check "its console shows a login again" shows_login
check "root logs in again" logs_in
check "it runs the second kernel" replies 'cut -c -40 /proc/cmdline' 'vmlinuz-5.14.2 '

old=$(domain beta new-rhel)
check "it has no PV drivers now" says 'PV control interface not available' on beta xl reboot new-rhel
check "xendeck reboots it all the same" ends 0 'no PV drivers' xd reboot new-rhel --yes
check "it has powered itself off" on beta "grep 'Domain $old has shut down, reason code 0' /var/log/xen/xl-new-rhel.log*"
check "it has a new domain" new_domain beta new-rhel "$old"
console_open new-rhel
check "and comes back to its login" shows_login
