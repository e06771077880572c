#!/bin/bash
# Every format of a source gives the same disks, and bad sources are refused.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
PATH=$PATH:/usr/sbin:/sbin
top=$PWD
corpus=$top/tests/fuzz/corpus
cache=$tmp/state/xendeck/sources
image=$tmp/state/xendeck/task-00000001/out
mkdir -p "$tmp/state/xendeck" "$tmp/in"
cd "$tmp/in" || exit 1
cp "$top/share/examples/simulator.conf" "$tmp/c.conf"

look() { deck 0 c task list "source=$1"; }
take() { deck "$1" c task prepare token=1 file=out kind=image setup=none "source=$2" "disk=${3:-0}"; }
gives() { # SOURCE RAW [INDEX]
	take 0 "$1" "${3:-0}"
	qemu-img compare -q -f raw -F raw "$image" "$2" || fail "the disk is not $2"
}
refuses() { # SOURCE REGEX
	take 1 "$1"
	says err "$2"
}
spoil() { printf '\xff\x55\xff' | dd of="$1" bs=1 seek="$2" conv=notrunc status=none; } # FILE OFFSET

# A bare file system begins with zeros, as an empty tar does.
mkdir -p tree/etc
seq 30000 >tree/etc/hostname
echo '/dev/sda / ext4 defaults 0 1' >tree/etc/fstab
mke2fs -q -t ext4 -d tree disk 8M >/dev/null
truncate -s 5M data
echo middle | dd of=data bs=1M seek=3 conv=notrunc status=none

round='formats, under names that tell nothing'
for format in qcow2 vdi vmdk vpc 'vpc -o subformat=fixed,force_size' 'vhdx -o block_size=1M'; do
	# shellcheck disable=SC2086
	qemu-img convert -f raw -O $format disk file
	gives file disk
	case $format in qcow2 | vdi | vmdk)
		truncate -s -128K file
		refuses file 'damaged or incomplete' ;;
	esac
done
qemu-img convert -f raw -O qcow2 disk disk.qcow2
for tool in gzip 'xz -0' zstd bzip2; do
	$tool <disk.qcow2 >file
	gives file disk
	head -c -20 file >short
	refuses short 'damaged or incomplete'
done
gzip <disk >file
gives file disk
spoil file $(($(stat -c %s file) - 8))
refuses file 'incorrect data check'
echo 'read me' >README
tar -Sczf file README disk
gives file disk
python3 -m zipfile -c file README disk.qcow2
gives file disk
xz -0 <disk.qcow2 >disk.xz
tar -cf file disk.xz
look file
says out 'source	disk	qcow2 in xz in tar$'
tar -C tree -c . | zstd >file
look file
says out 'source	tree	root directory in tar in zstd$'
tar --hard-dereference -cf file README README -C tree etc
look file
says out 'source	tree	root directory in tar$'

exhaustive || exit 0

round='a VHD has the size that its creator means'
vhd() { # CREATOR SUBFORMAT: of 8 MiB, with a geometry of 7,650 KiB
	qemu-img convert -f raw -O vpc -o "subformat=$2,force_size" disk a,b.vhd
	python3 - "$1" <<'END'
import re, struct, sys
data = bytearray(open("a,b.vhd", "rb").read())
for at in [m.start() for m in re.finditer(b"conectix", data)]:
    struct.pack_into("4s", data, at + 28, sys.argv[1].encode())
    struct.pack_into(">HBB", data, at + 56, 225, 4, 17)
    struct.pack_into(">I", data, at + 64, 0)
    struct.pack_into(">i", data, at + 64, ~sum(data[at:at + 512]))
open("a,b.vhd", "wb").write(data)
END
	take 0 a,b.vhd
}
vhd wa fixed
cmp "$image" disk || fail 'the disk from Azure differs'
vhd vbox dynamic
cmp "$image" disk || fail 'the disk from VirtualBox differs'
vhd 'vpc ' dynamic
[ "$(stat -c %s "$image")" = $((7650 * 1024)) ] || fail 'the geometry is ignored'

round='the look is not repeated, unless a file has changed'
rm -r "$cache"
cp disk 'my vm-flat.vmdk'
cp "$corpus/vmdk/esxi" vm.vmdk
look vm.vmdk
inode=$(stat -c %i "$cache"/*/disk.0)
ln "$cache"/*/disk.0 held
gives vm.vmdk disk
[ "$(stat -c %i "$image")" = "$inode" ] || fail 'it was unpacked again'
[ -z "$(ls "$cache")" ] || fail 'the cache is not empty'
look vm.vmdk
spoil 'my vm-flat.vmdk' 5
gives vm.vmdk 'my vm-flat.vmdk'
look vm.vmdk
touch -d '3 hours ago' "$cache"/*
deck 0 c task list token=1
[ -z "$(ls "$cache")" ] || fail 'an old entry stays'

round=VMDK
tar -cf file vm.vmdk 'my vm-flat.vmdk'
gives file 'my vm-flat.vmdk'
qemu-img convert -f raw -O vmdk -o subformat=twoGbMaxExtentSparse disk split.vmdk
gives split.vmdk disk
cp disk ../outside.vmdk
ln -s ../outside.vmdk link.vmdk
for other in ../outside.vmdk "$tmp/outside.vmdk" README link.vmdk; do
	sed "s|my vm-flat.vmdk|$other|" vm.vmdk >bad.vmdk
	refuses bad.vmdk "it refers to $other, which is"
done
tar -cf file bad.vmdk link.vmdk
refuses file 'not a file in the archive'
sed s/parentCID=ffffffff/parentCID=12/ vm.vmdk >bad.vmdk
refuses bad.vmdk 'is a snapshot'
truncate -s 1M 'my vm-flat.vmdk'
refuses vm.vmdk 'is incomplete'

round='other refusals'
qemu-img create -qf qcow2 -o "data_file=$tmp/outside.raw" file 1M
refuses file 'another file'
qemu-img create -qf vmdk -F vmdk -b split.vmdk file
gives file disk
rm file
qemu-img create -qf qcow2 file 9T
refuses file 'limit of 8 TiB'
tar -cf file disk disk.qcow2
refuses file 'holds both disk and disk.qcow2'
tar --hard-dereference -cf file README README disk
refuses file 'two members called README'
tar -cf file README
refuses file 'holds no disk'
mkdir many
(cd many && touch {0..1024})
tar -cf file many
refuses file 'more than 1024 files'
gzip <disk.xz | gzip | gzip >file
refuses file 'packed more than 3 times'
echo '<!DOCTYPE html>404' >file
refuses file 'web page'
[ -z "$(ls "$cache")" ] || fail 'a refusal leaves files'

for kind in ova xva 'xva --sha1'; do
	round=$kind
	# shellcheck disable=SC2086
	"$top/tests/lib/export.py" $kind vm disk data --memory 768 --vcpus 3 \
	    --mac 00:50:56:AA:00:01 --mac 00:50:56:AA:00:02
	look vm
	in_order 'source	export' 'source_vm	786432	3	$' 'source_disk	8192' 'source_disk	5120' \
	    '00:50:56:aa:00:01	Network 0' '00:50:56:aa:00:02	Network 1'
	lacks out source_note
	gives vm disk
	gives vm data 1
	cp vm file
	spoil file 30000
	refuses file 'wrong checksum'
done
block=$(tar -Rtf vm | sed -n 's/^block \([0-9]*\): Ref:299.00000008$/\1/p')
head -c $((block * 512)) vm >file
refuses file 'incomplete: disk 1 ends'

round='the order and the letters of disks'
truncate -s 1M 1 && truncate -s 2M 2 && truncate -s 3M 3
pack() { "$top/tests/lib/export.py" "$1" file 1 2 3 "${@:2}"; }
disks_are() { # SOURCE 'KB LETTER ...'
	look "$1"
	got=$(grep source_disk "$tmp/out" | cut -f 3- | xargs)
	[ "$got" = "$2" ] || fail "the disks are $got"
}
pack xva --devices 1 2 4 --boot 2
disks_are file '3072 e 1024 b 2048 c'
pack xva --devices 0 xvdc 4 --boot 2
disks_are file '3072 e 2048 c 1024 a'
pack xva --devices 0 2 4
disks_are file '1024 a 2048 c 3072 e'
deck 0 c task template_build token=3 setup=none type=hvm source=file
[ "$(tail -n 1 "$tmp/state/xendeck/templates/.3/info")" = ace ] || fail 'the template lacks its letters'
pack ova --devices 0 1 2 --boot 2
disks_are file '3072 c 2048 1024 a'
gives file 3
pack ova --devices 10 2 0
disks_are file '3072 2048 1024'
mkdir buses
tar -C buses -xf file --exclude vm.mf
sed -i -e '/disk\/vmdisk3/s/Parent>3</Parent>9</' \
    -e '/VirtualSCSI/{p;s/Address>0/Address>1/;s/InstanceID>3/InstanceID>9/}' buses/vm.ovf
disks_are buses/vm.ovf '2048 1024 3072'

round='an OVF beside its files'
cp "$corpus/ovf/virtualbox" box.ovf
gzip <disk.qcow2 >a.vmdk
echo "SHA1 (a.vmdk) = $(sha1sum <a.vmdk | cut -c 1-40)" >box.mf
look box.ovf
in_order 'source_vm	1572864	4	uefi' 'source_disk	8192' 'source_disk	3072' \
    '08:00:27:ab:00:01	NAT' '08:00:27:ab:00:03	Bridged' 'CD or floppy image is skipped'
sed "s/\"a.vmdk\"/& ovf:chunkSize=\"20000\" ovf:size=\"$(stat -c %s a.vmdk)\"/" box.ovf >chunks.ovf
split -b 20000 -d -a 9 a.vmdk a.vmdk.
gives chunks.ovf disk
rm a.vmdk.000000001
refuses chunks.ovf 'a.vmdk.000000001'
spoil a.vmdk 100
refuses box.ovf 'wrong checksum: a.vmdk'
sed 's|"a.vmdk"|"../outside.vmdk"|' box.ovf >bad.ovf
refuses bad.ovf 'not a disk image in the same directory'
sed '1a<!DOCTYPE Envelope [ <!ENTITY e SYSTEM "README"> ]>' box.ovf >bad.ovf
refuses bad.ovf DOCTYPE
sed 's|</VirtualSystem>|&<VirtualSystem/>|' box.ovf >bad.ovf
refuses bad.ovf 'several VMs'

round='the setup of a template'
add() { deck "$1" c task template_build token=4 source=root "${@:2}"; }
info=$tmp/state/xendeck/templates/.4/info
mkdir -p tree/usr/bin tree/boot
mke2fs -qF -t ext4 -d tree root 8M >/dev/null
add 1
says err 'found neither cloud-init nor network settings'
mkdir tree/etc/netplan
mke2fs -qF -t ext4 -d tree root 8M >/dev/null
add 0
grep -q '	debian	' "$info" || fail 'a guest with netplan alone is not edited'
touch tree/usr/bin/cloud-init
mke2fs -qF -t ext4 -d tree root 8M >/dev/null
add 0
grep -q '	cloud-init	' "$info" || fail 'cloud-init is not chosen'
touch tree/boot/vmlinuz-6.1
printf '%s\n' CONFIG_XEN_PVH=y CONFIG_XEN_BLKDEV_FRONTEND=m >tree/boot/config-6.1
printf '070701%088d%08x%08dTRAILER!!!\0\0\0\0' 0 11 0 >tree/boot/initrd.img-6.1
mke2fs -qF -t ext4 -d tree root 8M >/dev/null
add 1 type=hvm
says err 'lacks the driver .* give --setup none'
add 0 setup=none
says out 'will probably not boot'

round='a template from a URL'
python3 -um http.server -b 127.0.0.1 0 >"$tmp/server" 2>&1 &
server=$!
at_end() { kill "$server"; }
until_true 30 grep -q 'port [0-9]' "$tmp/server" || fail 'no server'
url=http://127.0.0.1:$(sed -n 's/.* port \([0-9]*\).*/\1/p' "$tmp/server")
export no_proxy=127.0.0.1
build_from() { deck "$1" c task template_build token=2 setup=none type=hvm "source=$url/$2" "checksum=$3"; }
sum=sha256:$(sha256sum <vm | cut -c 1-64)
build_from 1 disk "$sum"
says err 'wrong checksum'
build_from 1 absent "$sum"
says err 404
build_from 1 vm ''
says err '--checksum: expected sha256'
build_from 0 vm "$sum"
deck 0 c task template_publish token=2 name=web
deck 0 c task list token=1
says out 'template	web	8192	none	hvm	5120	[0-9a-f]{8}	ab$'
deck 0 c task prepare token=1 file=out kind=template source=web disk=1
cmp "$image" data || fail 'the second disk differs'
exit $bad
