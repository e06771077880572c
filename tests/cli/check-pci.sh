#!/bin/bash
# PCI devices in a fake sysfs. Lab check 59 has the real Xen.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/pair.sh

device() { # HOST BUS CLASS [KIND CHILD]
	local sys=$tmp/$1/root/sys own=$tmp/$1/root/sys/devices/0000:$2:00.0
	mkdir -p "$own/${4:-}/${5:-}" "$sys"/{bus/pci/devices,class/block} "$tmp/$1/root/etc/systemd/system/multi-user.target.wants"
	echo "$3" >"$own/class"
	echo 0x1234 | tee "$own/vendor" "$own/modalias" >"$own/device"
	ln -s "$own" "$sys/bus/pci/devices"
	[ $# = 3 ] || { ln -s "$own/$4/$5" "$sys/class/$4" && echo 0x1003 >"$own/$4/$5/flags" && echo 8:0 >"$own/$4/$5/dev"; }
}
driver=root/sys/devices/0000:03:00.0/driver
unit=root/etc/systemd/system/xendeck-pci-0000:03:00.0.service
# shellcheck disable=SC2016
for h in alpha beta; do
	device $h 00 0x060000
	device $h 01 0x010400 block sda # it cannot be opened
	device $h 02 0x020000 net eno1
	device $h 03 0x010700 block sdb
	program $h/xl.pci-assignable-add "ln -sf pciback $driver"
	program $h/xl.pci-assignable-remove "rm $driver"
	program $h/xl.pci-attach 'echo "/local/domain/0/backend/pci/$1/0/dev-0 = \"$2\"" >xenstore'
	program $h/xl.pci-detach 'rm xenstore'
	program $h/xl.domname 'cut -d " " -f 1 doms/$1'
done
program alpha/bin/modprobe true
# shellcheck disable=SC2016
program alpha/bin/systemctl 'case $* in *enable*) ln -sf "../$4" "$UPDATE_ROOT/etc/systemd/system/multi-user.target.wants" ;; esac'
everywhere nas 'passthrough = "enabled"'
everywhere other
everywhere modern 'type = "pvh"'
everywhere balloon 'type = "hvm"' 'maxmem = 256'

refuses() { # CODE REGEX VM DEVICE
	deck "$1" c set "$3" --add-pci "$4" --yes
	says err "$2"
	lacks "beta/etc/$3.cfg" pci
}
refuses 4 'no IOMMU' nas beta/03:00.0
touch "$tmp"/{alpha,beta}/iommu
refuses 4 'its disk sda' nas beta/01:00.0
refuses 4 'its NIC eno1' nas beta/02:00.0
refuses 1 'has no device' nas beta/00:00.0
refuses 2 'name its host' nas 03:00.0
refuses 2 'expected a device' nas beta/03:00.0,seize=1
refuses 4 'is PVH' modern beta/03:00.0
refuses 4 max-memory balloon beta/03:00.0
mv "$tmp/beta/xl.pci-assignable-add" "$tmp/works"
for round in true "ln -s pciback $driver; echo quarantine >&2; exit 1" 'echo quarantine >&2; exit 1'; do
	program beta/xl.pci-assignable-add "$round"
	refuses 1 'quarantine|did not reserve' nas beta/03:00.0
	[ ! -e "$tmp/beta/$unit" ] || fail 'it is reserved at boot'
done
mv "$tmp/works" "$tmp/beta/xl.pci-assignable-add"

round=stopped
deck 0 c set nas --add-pci beta/3:0.0 --yes
holds "beta/$unit" 'pci-assignable-add 0000:03:00.0'
holds "beta/$unit" 'grep .*/sys/devices/0000:03:00.0/modalias'
refuses 4 'nas has' other beta/03:00.0
deck 4 c pci release beta/03:00.0 --yes
deck 0 c pci list
in_order '^alpha +0000:03:00.0 +assignable' '^beta +0000:02:00.0 +unavailable.*eno1' '^beta +0000:03:00.0 +assigned +nas'
deck 4 c start nas --on alpha
says err 'PCI device of beta'
deck 0 c clone nas twin --on beta --no-start --yes
lacks beta/etc/twin.cfg pci
deck 0 c start nas
says out 'runs on beta'

exhaustive || exit 0

round='an accelerator, and the graphics of the console'
devices=$tmp/beta/root/sys/devices
device beta 04 0x0880ff
device beta 05 0x030000
echo 1 >"$devices/0000:05:00.0/boot_vga"
deck 0 c set other --add-pci beta/04:00.0 --dry-run
lacks err console
deck 0 c set other --add-pci beta/05:00.0 --dry-run
says err 'beta shows its console'

round='a virtual function is created at boot'
functions=$devices/0000:02:00.0/sriov_numvfs
echo 4 >"$functions"
ln -s ../0000:02:00.0 "$devices/0000:03:00.0/physfn"
deck 0 c set nas --add-pci 03:00.0 --yes
says out 'nas has 0000:03:00.0'
echo 0 >"$functions"
mv "$devices/0000:03:00.0" "$tmp/function"
sed -n 's/^ExecStartPre=//p' "$tmp/beta/$unit" | timeout 300 sh -e &
until_true 300 grep -qx 4 "$functions" || fail 'the unit creates none'
mv "$tmp/function" "$devices/0000:03:00.0"
wait $! || fail 'the unit has failed'

round=running
deck 4 c migrate nas --to alpha --yes
deck 0 c protection
says out '^nas .*no'
deck 6 c outlook
says out '^beta .*nas'
mv "$tmp/beta/xl.pci-detach" "$tmp/works"
program beta/xl.pci-detach true
deck 1 c set nas --remove-pci 03:00.0 --yes
says beta/etc/nas.cfg 03:00.0
mv "$tmp/works" "$tmp/beta/xl.pci-detach"
deck 0 c set nas --remove-pci 03:00.0 --yes
lacks alpha/etc/nas.cfg '03:00|pci_host'
if [ -e "$tmp/beta/$unit" ] || [ -L "$tmp/beta/$driver" ]; then fail 'it is still reserved'; fi
deck 0 c start other --on beta
deck 0 c set other --add-pci 03:00.0 --yes
says err 'at the next start'

round='its host is lost'
sed -i -E 's/(name = "beta"; address = "127.0.0.1"; port =) [0-9]+/\1 1/' "$tmp/c.conf"
deck 0 c set other --remove-pci 03:00.0 --yes
says err 'stays reserved'
deck 0 c start other --on alpha --confirm-down other --yes
exit $bad
