#!/bin/bash
# A VMware folder becomes a VM with the newest data, and no disk with a snapshot is taken for the present one.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/storage.sh
corpus=$PWD/tests/fuzz/corpus/vmx
snapshots=$PWD/tests/lib/snapshots.py
vm=$tmp/mail
mkdir -p "$vm" "$tmp/tree/etc"

look() { deck 0 c task list "source=$1"; }
refuses() { # SOURCE REGEX
	look "$1"
	says out "source_error.*$2"
}
describe() { # NAME CID EXTENT-TYPE SUFFIX [PARENT-CID PARENT]
	printf '%s\n' '# Disk DescriptorFile' "CID=$2" "parentCID=${5:-ffffffff}" 'createType="vmfs"' \
	    "${6:+parentFileNameHint=\"$6\"}" "RW 8192 $3 \"$1-$4.vmdk\"" >"$vm/$1.vmdk"
}

# Each state differs from the one before in a place of its own. The second also zeroes old data.
mke2fs -qF -t ext4 -d "$tmp/tree" "$tmp/mail0" 4M >/dev/null
head -c 4M /dev/urandom >"$tmp/data0"
for disk in mail data; do
	for i in 1 2; do
		cp "$tmp/$disk$((i - 1))" "$tmp/$disk$i"
		head -c 9000 /dev/urandom | dd of="$tmp/$disk$i" bs=1K seek=$((3000 + 300 * i)) conv=notrunc status=none
	done
done
dd if=/dev/zero of="$tmp/data2" bs=64K seek=8 count=2 conv=notrunc status=none
# ESXi's two kinds of snapshots for the first disk, and Workstation's for the second.
cp "$tmp/mail0" "$vm/mail-flat.vmdk"
"$snapshots" vmfssparse "$tmp/mail0" "$tmp/mail1" "$vm/mail-000001-delta.vmdk"
"$snapshots" sesparse "$tmp/mail1" "$tmp/mail2" "$vm/mail-000002-sesparse.vmdk"
describe mail 0000000a VMFS flat
describe mail-000001 0000000b VMFSSPARSE delta 0000000a /vmfs/volumes/store/mail/mail.vmdk
describe mail-000002 0000000c SESPARSE sesparse 0000000b 'C:\VMs\mail-000001.vmdk'
qemu-img convert -f raw -O vmdk "$tmp/data0" "$vm/data.vmdk"
qemu-img convert -f raw -O vmdk -o subformat=twoGbMaxExtentSparse -F vmdk -B data.vmdk "$tmp/data1" "$vm/data-000001.vmdk"
qemu-img convert -f raw -O vmdk -o zeroed_grain=on -F vmdk -B data-000001.vmdk "$tmp/data2" "$vm/data-000002.vmdk"
cp "$corpus/esxi" "$vm/mail.vmx"

round='a folder with two disks and two snapshots'
deck 0 c import "$vm" --pool raw --no-start --setup none
cmp "$tmp/raw/Mail-EU-old-root.img" "$tmp/mail2" || unsafe 'the first disk is not the newest state'
cmp "$tmp"/raw/Mail-EU-old-[!r]*.img "$tmp/data2" || unsafe 'the second disk is not the newest state'
cp "$tmp/alpha/etc/Mail-EU-old.cfg" "$tmp/out"
for line in '^memory *= *256' '^vcpus *= *2' 'mac=00:50:56:9b:00:01'; do says out "$line"; done

round='a suspended VM'
echo 'checkpoint.vmState = "mail.vmss"' >>"$vm/mail.vmx"
deck 4 c import "$vm" asleep --pool raw --no-start --setup none
says err 'suspended.*memory'
tests/lib/export.py xva "$tmp/asleep.xva" "$tmp/mail0" --power-state Suspended
deck 4 c import "$tmp/asleep.xva" asleep --pool raw --no-start --setup none
says err 'suspended.*memory'
deck 1 c template add asleep "$vm" --setup none
cat "$tmp/err" >>"$tmp/out"
says out 'suspended.*memory'
deck 0 c import "$vm" asleep --pool raw --no-start --setup none --lose-unwritten

round='a bare disk of a suspended VM'
bare() { deck "$1" c import "${2:-$vm/mail-000002.vmdk}" bare --pool raw --no-start --setup none; }
is_suspended() {
	bare 4 "$@"
	says err 'suspended.*memory'
}
is_suspended
cp "$corpus/esxi" "$vm/mail.vmx"
for state in mail-1f.vmss mail-1f.vmem; do
	echo state >"$vm/$state"
	is_suspended
	tar -cf "$tmp/asleep.tar" -C "$vm" data.vmdk "$state"
	is_suspended "$tmp/asleep.tar"
	rm "$vm/$state"
done
touch "$vm"/mail-Snapshot1.{vmem,vmsn} # the memory of a snapshot
bare 0
rm "$vm"/mail-Snapshot1.*

round='a disk that has a child'
refuses "$vm/mail.vmdk" 'its snapshot mail-000001.vmdk'
refuses "$vm/mail-flat.vmdk" 'its snapshot mail-000001.vmdk'
refuses "$vm/data-000001.vmdk" 'its snapshot data-000002.vmdk'
refuses "$vm/data-000001-s001.vmdk" 'part of the disk data-000001.vmdk'
sed s/mail-000002/mail-000001/ "$vm/mail.vmx" >"$vm/old.vmx"
refuses "$vm/old.vmx" 'its snapshot mail-000002.vmdk'
refuses "$vm" 'more than one .vmx'
rm "$vm/old.vmx"
for format in raw qcow2 qed vdi vpc vhdx; do
	folder=$tmp/$format.d child=$tmp/$format.d/later
	mkdir -p "$folder/Snapshots"
	qemu-img convert -f raw -O $format "$tmp/mail0" "$folder/base"
	look "$folder/base"
	lacks out source_error
	case $format in
	raw | qcow2) qemu-img create -qf qcow2 -F $format -b "$folder/base" "$child" ;;
	qed) qemu-img create -qf qed -F qed -b base "$child" ;;
	*) qemu-img create -qf $format "$child" 4M && "$snapshots" $format "$folder/base" "$child" ;;
	esac
	[ $format != vdi ] || mv "$child" "$folder/Snapshots"
	refuses "$folder/base" 'its snapshot later'
done
qemu-img convert -f raw -O parallels "$tmp/mail0" "$folder/a.hds"
echo '<P><StorageData><Storage><Image><File>a.hds</File></Image><Image><File>b.hds</File></Image></Storage></StorageData></P>' \
    >"$folder/DiskDescriptor.xml"
refuses "$folder/a.hds" 'snapshots, as is b.hds'

round='a VM that runs'
for lock in mail.vmx.lck data-000002.vmdk.lck mail-5f3a.vswp .lck-0a01; do
	mkdir "$vm/$lock"
	refuses "$vm" "may be running.*$lock"
	refuses "$vm/data-000002.vmdk" "may be running.*$lock"
	rmdir "$vm/$lock"
done

round='a file that is written during the copy'
mkdir "$tmp/writer" "$tmp/busy"
install /dev/fd/0 "$tmp/writer/qemu-img" <<EOF
#!/bin/sh
[ "\$1" != convert ] || touch "$vm/data.vmdk" "$tmp/busy/disk.img"
exec $(command -v qemu-img) "\$@"
EOF
cp "$tmp/mail0" "$tmp/busy/disk.img"
PATH=$tmp/writer:$PATH refuses "$vm/data-000002.vmdk" 'data.vmdk changed during the copy'
PATH=$tmp/writer:$PATH deck 1 c template add busy "$tmp/busy/disk.img"
cat "$tmp/err" >>"$tmp/out"
says out 'disk.img changed during the copy'

round='a neighbour that cannot be read'
weak=()
[ "$(id -u)" != 0 ] || weak=(setpriv --{inh-caps,bounding-set}'=-dac_override,-dac_read_search')
look_weakly() { "${weak[@]}" "$build/xendeck" -c "$tmp/c.conf" task list "source=$tmp/busy/disk.img" >"$tmp/out"; }
install -m 0 /dev/null "$tmp/busy/letter.txt"
look_weakly
says out source_disk
lacks out source_error
for other in later.qcow2 disk.snap1; do
	install -m 0 /dev/null "$tmp/busy/$other"
	look_weakly
	says out "source_error.*cannot verify.*$other"
	rm -f "$tmp/busy/$other"
done
chmod 300 "$tmp/busy"
look_weakly
says out 'source_error.*cannot verify.*cannot list'
chmod 700 "$tmp/busy"

round="VirtualBox's snapshot with a damaged descriptor"
qemu-img convert -f raw -O vmdk "$tmp/mail0" "$tmp/busy/child.vmdk"
printf '%s\n' CID=1 parentCID=ffffffff damaged 'ddb.uuid.parent="1234"' |
    dd of="$tmp/busy/child.vmdk" bs=512 seek=1 conv=notrunc,sync status=none
refuses "$tmp/busy/child.vmdk" 'snapshot with an invalid descriptor'

round='a broken chain, and files outside the folder'
cp "$vm"/mail{,-flat}.vmdk "$tmp"
describe mail 000000ff VMFS flat
refuses "$vm" 'mail.vmdk has changed since the snapshot.*Consolidate'
describe mail 0000000a VMFS flat 0000000c mail-000002.vmdk
refuses "$vm" 'its snapshot mail.vmdk'
describe mail 0000000a VMFSSPARSE 000001-delta 0000000b mail-000001.vmdk
refuses "$vm" 'form a loop'
rm "$vm/mail.vmdk"
describe mail-000001 0000000b VMFSSPARSE delta 0000000a "$tmp/mail.vmdk"
refuses "$vm" 'not a disk file in the same folder'
ln -s ../mail.vmdk "$vm"
refuses "$vm" 'not a disk file in the same folder'
mv "$tmp/mail.vmdk" "$vm"
sed "s|data-000002|/vmfs/volumes/other/mail/&|" "$corpus/esxi" >"$vm/mail.vmx"
refuses "$vm" 'line 8: .* must be in the folder'
cp "$corpus/esxi" "$vm/mail.vmx"
printf '\1' | dd of="$vm/mail-000002-sesparse.vmdk" bs=1 seek=536 conv=notrunc status=none
refuses "$vm" 'Consolidate'
printf '\0' | dd of="$vm/mail-000002-sesparse.vmdk" bs=1 seek=536 conv=notrunc status=none

round='a first disk that is none'
deck 4 c import "$tmp/data0" blank --pool raw --dry-run
says err 'no partition table.*--setup none'
deck 0 c import "$tmp/data0" blank --pool raw --setup none --dry-run
deck 1 c template add blank "$tmp/data0"
deck 2 c import "$tmp/mail0" --pool raw --dry-run
says err 'missing NAME'

round="Workstation's file"
cp "$vm/mail-000002.vmdk" "$vm/Büro#.vmdk"
cp "$corpus/workstation" "$vm/mail.vmx"
look "$vm/"
in_order 'source_vm	524288	0	uefi' 'source_disk	4096	b' 'source_disk	4096	a' '00:50:56:00:00:02	nat'
echo 'memSize = "1024"' >>"$vm/mail.vmx"
refuses "$vm" 'line 15: .* another value'
exhaustive || exit 0

round='a packed folder'
iconv -t UTF-16 "$corpus/esxi" >"$vm/mail.vmx"
tar -C "$tmp" -czf "$tmp/mail.tgz" mail
look "$tmp/mail.tgz"
in_order 'VMware VM in tar in gzip' 'source_disk	4096' 'source_disk	4096'
tar -C "$vm" -cf "$tmp/old.tar" data-000001.vmdk data-000001-s001.vmdk data-000002.vmdk data.vmdk
refuses "$tmp/old.tar" 'its snapshot data-000002.vmdk'
touch "$vm/mail.vswp"
tar -C "$tmp" -cf "$tmp/running.tar" mail
refuses "$tmp/running.tar" 'may be running'
exit $bad
