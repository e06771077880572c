#!/bin/bash
# What a copy keeps of its original, and what it must not: clones,
# templates of VMs, and VMs from a template's copy in a pool.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

inside() { debugfs -R "cat $2" "$tmp/$1" >"$tmp/out" 2>/dev/null; }
seed() { isoinfo -R -x "/$2" -i "$tmp/raw/$1-seed.img" >"$tmp/out"; }

configure "storage = { templates = \"$tmp/templates\"; };"
mkdir -p "$tmp"/tree/etc/network
install -D /dev/null "$tmp/tree/sbin/ifup"
echo old >"$tmp/tree/etc/hostname"
echo 0123456789abcdef0123456789abcdef >"$tmp/tree/etc/machine-id"
printf '%s\n' 'auto eth0' 'iface eth0 inet static' 'address 192.0.2.5/24' 'gateway 192.0.2.1' >"$tmp/tree/etc/network/interfaces"
mke2fs -qF -t ext4 -d "$tmp/tree" "$tmp/disk.img" 12M >/dev/null
qemu-img convert -O qcow2 "$tmp/disk.img" "$tmp/qcow/old-disk.qcow2"
truncate -s 1M "$tmp/qcow/spare.img"
echo data | dd of="$tmp/qcow/spare.img" conv=notrunc status=none
guest alpha old
cat >>"$tmp/alpha/etc/old.cfg" <<END
disk = [ '$tmp/qcow/spare.img,raw,xvda1,w', '$tmp/qcow/old-disk.qcow2,qcow2,xvda2,w' ]
root = '/dev/xvda2 ro'
vif = [ '' ]
END

# Without a seed, the clone's root is edited, and the original's is not.
before=$(cksum <"$tmp/qcow/old-disk.qcow2")
deck 0 c clone old twin -i 192.0.2.6/24 --no-start --yes
[ "$(cksum <"$tmp/qcow/old-disk.qcow2")" = "$before" ] || fail 'the original has changed'
qemu-img convert "$tmp/qcow/twin-disk.qcow2" "$tmp/twin.img"
e2fsck -fn "$tmp/twin.img" &>/dev/null || fail 'the clone is damaged'
inside twin.img /etc/hostname && says out '^twin$'
inside twin.img /etc/machine-id && lacks out 0123456789abcdef
mkdir "$tmp/twin" && debugfs -R "rdump /etc $tmp/twin" "$tmp/twin.img" &>/dev/null
grep -rqF 192.0.2.6/24 "$tmp/twin/etc/network" || fail 'the clone lacks its address'

round='a clone that may keep the old address is not made'
cp "$tmp/alpha/etc/old.cfg" "$tmp/old.cfg"
sed -i -E '/^(kernel|bootloader|vif) /d' "$tmp/alpha/etc/old.cfg"
echo 'kernel = "/bin/true"' >>"$tmp/alpha/etc/old.cfg"
cp "$tmp/disk.img" "$tmp/blind.img"
debugfs -w -R 'rm /sbin/ifup' "$tmp/blind.img" &>/dev/null
qemu-img convert -O qcow2 "$tmp/blind.img" "$tmp/qcow/old-disk.qcow2"
deck 1 c clone old blind --no-start --yes
says err 'could keep the identity.*no known network system.*--keep-identity'
echo 'ip address add 192.0.2.5/24 dev eth0' >"$tmp/rc.local"
cp "$tmp/disk.img" "$tmp/stale.img"
debugfs -w -R "write $tmp/rc.local /etc/rc.local" "$tmp/stale.img" &>/dev/null
qemu-img convert -O qcow2 "$tmp/stale.img" "$tmp/qcow/old-disk.qcow2"
deck 1 c clone old stale --no-start --yes
says err 'could keep the identity.*rc.local still has the old address'
round='a clone that cannot be edited is made only as a marked copy'
qemu-img create -q -f qcow2 "$tmp/qcow/old-disk.qcow2" 4M
deck 1 c clone old plain --no-start --yes
says err 'could keep the identity.*--keep-identity'
deck 0 c clone old plain --keep-identity --no-start --yes
says alpha/etc/plain.cfg 'xendeck_twin_of = "old"'
qemu-img convert -O qcow2 "$tmp/disk.img" "$tmp/qcow/old-disk.qcow2"
cp "$tmp/old.cfg" "$tmp/alpha/etc/old.cfg"
round=

# The root is the second disk.
deck 4 c template add base --vm old --all-disks
says err 'xvda1 is attached as a partition'
sed -i s/,xvda1,/,xvdc,/ "$tmp/alpha/etc/old.cfg"
deck 0 c template add base --vm old --all-disks
lacks err becomes
deck 0 c template list
says out '^base .* debian$'
printf '#cloud-config\npackages: [ nginx ]\n' >"$tmp/user.yaml"
deck 0 c create -t base --setup cloud-init -f ,2M -i 192.0.2.30/24 --gateway 192.0.2.1 --dns 192.0.2.53 \
    --user-data "$tmp/user.yaml" --pool raw --no-start web1
inside raw/web1-root.img /etc/hostname && says out .
cmp "$tmp/qcow/spare.img" "$tmp/raw/web1-xvdc.img" || fail 'the second disk differs'
pool_has raw 'web1-root.img web1-seed.img web1-xvdb.img web1-xvdc.img'
seed web1 user-data
grep -qF "$(base64 "$tmp/user.yaml")" "$tmp/out" || fail 'the seed lacks the user data'
deck 0 c clone web1 web2 -i 192.0.2.31/24 --no-start
seed web2 network-config
says out '192\.0\.2\.1\b'
says out 192.0.2.53

# With a seed, the root is edited only if cloud-init is not enabled in it.
mkdir -p "$tmp"/tree/{etc/cloud,usr/bin}
touch "$tmp"/tree/{etc/fstab,etc/cloud/cloud.cfg,usr/bin/cloud-init} "$tmp"/tree/usr/bin/program-{1..400}
head -c 8M /dev/urandom >"$tmp/tree/data"
root=$tmp/raw/web1-root.img
pack() { # a partition that begins at 1 MiB
	rm "$root" && truncate -s 65M "$root" && echo 2048 | sfdisk -q "$root"
	mke2fs -qF -t ext4 -E offset=1048576 -d "$tmp/tree" "$root" 64M >/dev/null
}
round='cloud-init is enabled'
pack
mkdir "$tmp/spy" && printf '#!/bin/sh\necho "$*" >>%s/opened; exec %s "$@"\n' "$tmp" "$(command -v debugfs)" >"$tmp/spy/debugfs"
chmod +x "$tmp/spy/debugfs"
PATH=$tmp/spy:$PATH deck 0 c clone web1 web3 --no-start
cmp "$root" "$tmp/raw/web3-root.img" || fail 'the clone was edited'
says opened /proc/
lacks opened root.was # the whole disk

round='cloud-init is disabled'
touch "$tmp/tree/etc/cloud/cloud-init.disabled"
pack
deck 0 c clone web1 web4 -i 192.0.2.34/24 --no-start
inside 'raw/web4-root.img?offset=1048576' /etc/hostname && says out '^web4$'
inside 'raw/web4-root.img?offset=1048576' /etc/machine-id && lacks out 0123456789abcdef
inside 'raw/web4-root.img?offset=1048576' /etc/network/interfaces && says out 192.0.2.34/24

round='cloud-init is unknown'
truncate -s 0 "$root" && truncate -s 2M "$root"
sed -i -E '/^(kernel|bootloader|vif) /d' "$tmp/alpha/etc/web1.cfg"
echo 'kernel = "/bin/true"' >>"$tmp/alpha/etc/web1.cfg"
for how in --yes --no-start; do
	deck 1 c clone web1 web5 $how
	says err 'could keep the identity of its original.*--keep-identity'
	[ ! -e "$tmp/alpha/etc/web5.cfg" ] || fail 'the clone is defined'
done
deck 0 c clone web1 web5 --keep-identity --no-start --yes
says alpha/etc/web5.cfg 'xendeck_twin_of = "web1"'
round=

# The steps that give a VM a clone of the template's copy. Thin LVM and ZFS need
# root, so the volumes are files here.
deck 0 c task list token=1
id=$(awk -F '\t' '$2 == "template" { print $8 }' "$tmp/out")
step() { deck "$1" c task "${@:2}" host=alpha token=1 template=base "template_id=$id" thin=- format=raw; }
copy=$tmp/raw/xdtpl.$id..base new=$tmp/raw/new.img
step 0 create "path=$new" kb=12288
step 1 copy "path=$new" template_id=0
step 0 copy "path=$new"
step 0 keep "path=$new" "to=$copy"
echo other >"$new"
step 0 keep "path=$new" "to=$copy"
rm "$new"
step 0 clone "path=$new" "from_path=$copy" kb=12288 grow_kb=65536
step 0 prepare file=root kind=template source=base kb=65536 setup=debian name=new uuid=1 mac=00:16:3e:00:00:01
step 0 patch "path=$new" file=root
cmp "$new" "$tmp"/state/xendeck/task-*/root || fail 'the patched clone differs from its image'
cmp "$copy" "$tmp/templates/base/disk.raw" || fail 'the copy differs from its template'
exit $bad
