#!/bin/bash
# A UEFI-only Linux gets a BIOS boot loader, or is refused before any copying.
# tests/guests/check-bios-loader.sh boots that loader.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/uefi.sh
. tests/lib/uefi.sh
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

partitions() { sfdisk --dump "$1" | sed -n "s|^$1||p; /^label-id/p"; }
has_loader() { grep -qa GRUB <(head -c 440 "$tmp/raw/$1-root.img"); } # VM
refused() { # REGEX
	deck 4 c import "$tmp/disk" no --pool raw --no-start
	says err "only by UEFI, and cannot get a BIOS boot loader: .*$1"
	pool_has raw erp-root.img
}

rhel_tree
uefi_disk
cp "$tmp/disk" "$tmp/original"
deck 0 c import "$tmp/disk" erp --pool raw --no-start
says out 'added a BIOS boot loader'
says alpha/etc/erp.cfg 'type = "hvm"'
cmp "$tmp/disk" "$tmp/original" || unsafe 'the source has changed'
has_loader erp || fail 'it has no boot code'
partitions "$tmp/raw/erp-root.img" >"$tmp/out"
says out '^2 : start= *34, size= *2014, type=21686148'
grep -v '^2 ' "$tmp/out" | diff - <(partitions "$tmp/disk") || fail 'its partitions have changed'
debugfs -R "cat /boot/loader/entries/$id-5.14.0-70.el9.conf" "$tmp/raw/erp-root.img?offset=$((3 << 20))" >"$tmp/out" 2>&1
says out 'console=ttyS0,115200 net.ifnames=0$'

printf data | dd of="$tmp/disk" seek=2047 conv=notrunc status=none
refused 'is not empty'
says err 'Add --firmware FILE'
exhaustive || exit 0

deck 1 c template add no "$tmp/disk"
says err 'create its VMs with --firmware'

tests/fixtures/bin/ovmf "$tmp/OVMF.fd" XenBusDxe
for image in disk original; do
	deck 0 c import "$tmp/$image" uefi --pool raw --firmware "$tmp/OVMF.fd" --dry-run
	lacks err 'BIOS|not boot'
done

table='label: gpt\nfirst-lba: 34\nstart=64, size=4096, type=U' uefi_disk
refused 'is too small'
table='label: gpt\ntable-length: 256\nstart=2048, size=4096, type=U' uefi_disk
refused 'unusual GPT'
uefi_disk -O inline_data
refused 'GRUB cannot read /boot/vmlinuz-5.14'
entry 6 "a='"
uefi_disk
refused 'GRUB cannot run .*-6.conf'
entry 6 "\$kernelopts"
uefi_disk
refused 'lacks the kernelopts'
rm -r "$tmp/tree/boot/loader"
uefi_disk
refused 'neither boot loader entries nor'

# A tool fails, or does nothing.
rhel_tree
uefi_disk
mkdir "$tmp/broken"
for tool in sfdisk grub-mkimage; do
	for code in 0 1; do
		round="$tool exits with $code"
		printf '#!/bin/sh\n[ "$%d" != --dump ] || exec %s "$@"\nexit %d\n' 1 "$(command -v $tool)" $code |
		    install /dev/fd/0 "$tmp/broken/$tool"
		PATH=$tmp/broken:$PATH deck 1 c import "$tmp/disk" no --pool raw --no-start
		says err 'cannot add a BIOS boot loader'
		pool_has raw erp-root.img
	done
	rm "$tmp/broken/$tool"
done
round=

deck 0 c import "$tmp/disk" plain --pool raw --no-start --setup none
says err 'it will not boot: .*no BIOS boot loader'
cmp "$tmp/disk" "$tmp/raw/plain-root.img" || fail 'it is no plain copy'

deck 0 c template add rhel "$tmp/disk" --setup debian --type hvm
deck 0 c create made -t rhel --pool raw --no-start
has_loader made || fail 'it has no boot code'
exit $bad
