# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: a rolling update of two stock hosts with local disks.
guests=check-local
cleanup() {
	stock_done
	rm -rf "$tmp"
}

stock_ready
xendeck_ready
sed -i 's/name = "lab";/& max_downtime = "120 s";/' "$conf"
echo 'storage = { snapshot_percent = 100; };' >>"$conf"
lasting_group alpha vga
lasting_group beta vgb
on alpha 'lvcreate -qq -L 32M -n local vga'
check "a guest writes to a local disk" writer_start alpha check-local 10.77.0.141 pvh /dev/vga/local
alpha=$(boot_id alpha) beta=$(boot_id beta)
check "both hosts are updated" ends 0 'Updated 2 hosts' xd update --if-needed --with-disks --run 'touch /var/updated' --yes
check "alpha has rebooted" has_rebooted alpha "$alpha"
check "and so has beta" has_rebooted beta "$beta"
for h in alpha beta; do check "$h ran the command" on $h test -e /var/updated; done
check "the guest is back" only_on alpha beta check-local
check "its counter never began again" records_whole 10.77.0.141 alpha /dev/vga/local
check "no host needs a reboot now" ends 0 'No host needs a reboot' xd update --if-needed --yes
