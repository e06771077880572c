#!/bin/bash
# --firmware, and the warnings for Windows. In the life test, each host has its own copy of a firmware.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/pair.sh

tests/fixtures/bin/ovmf "$tmp/OVMF.fd" XenBusDxe
tests/fixtures/bin/ovmf "$tmp/new.fd" VirtioBlkDxe
mkdir "$tmp/isos"
touch "$tmp/isos/Win10_22H2.iso"
new=(create --iso Win10_22H2.iso --on alpha --no-start)

deck 0 c "${new[@]}" win -f 4M --setup windows --firmware "$tmp/OVMF.fd"
says err 'no Secure Boot, TPM or NVRAM'
says err 'no real Windows'
lacks err 'lacks Xen|xvdd|max-memory|add --setup'
stored=$(echo "$tmp"/isos/uefi-xen-*.fd)
cmp "$tmp/OVMF.fd" "$stored"
says alpha/etc/win.cfg '^bios = "ovmf"'
says alpha/etc/win.cfg "^bios_path_override = \"$stored\""
deck 4 c iso delete "${stored##*/}" --yes
says err 'win boots with it'

deck 0 c set win --firmware "$tmp/new.fd" --yes
says err 'no ACPI and only one CPU'
says alpha/etc/win.cfg uefi-noxen-
deck 0 c set win --firmware none --yes
lacks alpha/etc/win.cfg bios

deck 0 c "${new[@]}" guessed -f 4M
says alpha/etc/guessed.cfg '^viridian = 1'
deck 0 c "${new[@]}" other -f 4M --setup none
lacks alpha/etc/other.cfg viridian
rm "$tmp"/alpha/etc/{guessed,other}.cfg
# blkid knows Windows' encrypted volumes by their first sector.
printf '\xeb\x52\x90-FVE-FS-' >"$tmp/windows.img"
truncate -s 510 "$tmp/windows.img"
printf '\x55\xaa' >>"$tmp/windows.img"
truncate -s 4M "$tmp/windows.img"
deck 1 c template add sealed "$tmp/windows.img"
says err 'cannot verify sysprep.*--setup windows'
deck 0 c template add sealed "$tmp/windows.img" --setup windows
deck 0 c create -t sealed --on alpha --no-start desk
says alpha/etc/desk.cfg '^viridian = 1'
rm "$tmp/alpha/etc/desk.cfg"
deck 0 c "${new[@]}" two --setup windows -f 4M,4M,4M,4M -r 1G --max-memory 2G --dry-run
says err 'only xvda to xvdd'
says err 'Windows crashes'

exhaustive || exit 0

round='wrong files'
head -c 900K "$tmp/OVMF.fd" >"$tmp/part"
truncate -s 1M "$tmp/zeros"
truncate -s 10G "$tmp/huge"
touch "$tmp/empty"
mkfifo "$tmp/pipe"
for wrong in "$tmp"/{part,zeros,huge,empty,pipe} uefi-xen-00000000.fd; do
	deck 2 c set win --firmware "$wrong" --yes
	says err '--firmware: '
done
deck 1 c set win --firmware "$tmp/absent" --yes
deck 2 c set win --cd "${stored##*/}" --yes
deck 2 c "${new[@]}" two --firmware "$tmp/OVMF.fd" --kernel /boot/vmlinuz
everywhere pv
deck 2 c set pv --firmware "$tmp/OVMF.fd" --yes

round='a copy that fails changes no definition'
rm "$stored"
program alpha/bin/truncate 'exit 1'
deck 1 c set win --firmware "$tmp/OVMF.fd" --yes
lacks alpha/etc/win.cfg bios
rm "$tmp/alpha/bin/truncate"
deck 0 c set win --firmware "$tmp/OVMF.fd" --cd none --yes

round='by its stored name'
deck 0 c "${new[@]}" two -f 4M --firmware "${stored##*/}"
runs alpha two
says alpha/etc/two.cfg "$stored"

round='a restore brings it back'
deck 0 c backup create win --yes
rm "$stored"
deck 4 c reboot two --cold --yes
says err 'lacks its firmware'
deck 4 c backup restore win --yes
says err 'domain controllers'
deck 0 c backup restore win --old-controller --yes
cmp "$tmp/OVMF.fd" "$stored"
says alpha/etc/win.cfg "$stored"
deck 0 c backup restore win --as copy --dry-run
says err 'domain controllers'

round='a rollback'
deck 0 c snapshot win before --yes
deck 0 c rollback win before --dry-run
says err 'domain controllers'
deck 0 c volume rollback "$tmp/raw/win-root.img" before --on alpha --dry-run
says err 'domain controllers'

round='a fifth disk'
for _ in xvdb xvdd; do
	deck 0 c set win --add-disk 4M --yes
	lacks err 'only xvda'
done
deck 0 c set win --add-disk 4M --dry-run
says err 'only xvda to xvdd'
exit $bad
