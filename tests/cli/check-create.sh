#!/bin/bash
# Templates, create, clone, import, volumes and delete.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

inside() { debugfs -R "cat $2" "$tmp/raw/$1-root.img" >"$tmp/out" 2>/dev/null; }
create() { deck "$1" c create --no-start --pool raw "${@:2}"; }

expect 0 --demo create -t debian12 -i 192.0.2.30/24 -r 512M -f 10G -s 1G -c 1 -d 'test server' new
says out 'new runs on'
expect 4 --demo create -t debian12 --cluster berlin web1
says err 'already exists'
expect 1 --demo create -t debian12 -f 9T big
says err 'too full'
expect 4 --demo delete web1 --yes
for words in 'a/b' '-i 192.0.2.1 a' '-f 512 a' '--dns x a' '--iso /a.iso a'; do
	# shellcheck disable=SC2086
	expect 2 --demo create -t debian12 $words
done

# The guest's hostname is a link to a file of this machine.
mkdir -p "$tmp"/tree/{etc/mdadm,etc/cloud,usr/bin,boot}
echo safe >"$tmp/outside"
ln -s "$tmp/outside" "$tmp/tree/etc/hostname"
touch "$tmp"/tree/{boot/vmlinuz-6.1,etc/cloud/cloud.cfg,usr/bin/cloud-init}
echo '/dev/md0 / ext4 defaults 0 1' >"$tmp/tree/etc/fstab"
echo 'ARRAY /dev/md0' >"$tmp/tree/etc/mdadm/mdadm.conf"
tar -C "$tmp/tree" -czf "$tmp/root.tar.gz" .
echo "ssh-ed25519 AAAA it's: #me" >"$tmp/key.pub"
deck 0 c template add base "$tmp/root.tar.gz" --setup cloud-init
text="a \"b\" \\n \$(id) 'c'"
create 0 -t base --setup debian -f 64M -s 8M -i 192.0.2.7/24 -d "$text" --priority 2 one
inside one /etc/hostname && says out '^one$'
inside one /etc/network/interfaces && says out 'address 192.0.2.7/24'
says outside '^safe$'
deck 0 c info one
grep -qF "$text" "$tmp/out" || fail 'the description has changed'
says out '^priority +2'
create 4 -t base -i 192.0.2.7/24 two
says err 'address of one'

create 0 -t base --ssh-key "$tmp/key.pub" two
isoinfo -R -x /user-data -i "$tmp/raw/two-seed.img" >"$tmp/out"
says out "^  - 'ssh-ed25519 AAAA it''s: #me'$"
deck 0 c clone two desk --count 2 -i 192.0.2.20/24 --no-start --yes
cmp "$tmp"/raw/{two,desk2}-root.img || fail 'the clone differs'
isoinfo -R -x /network-config -i "$tmp/raw/desk2-seed.img" >"$tmp/out"
says out 192.0.2.21/24
[ -z "$(grep -ohE 'uuid = .*|mac=[0-9a-f:]*|/raw/.*img' "$tmp"/alpha/etc/*.cfg | sort | uniq -d)" ] || fail 'an identity repeats'
create 0 -t base --setup windows -i 192.0.2.9/24 --gateway 192.0.2.1 --dns 192.0.2.1 win
isoinfo -R -x /unattend.xml -i "$tmp/raw/win-seed.img" |
    python3 -c 'import sys, xml.dom.minidom as x; x.parse(sys.stdin)' || fail 'no XML'
rm "$tmp"/{raw,alpha/etc}/{desk,two,win}*

deck 0 c import "$tmp/root.tar.gz" old --pool qcow --no-start
says out 'fixed /etc/fstab'
says out 'fixed /etc/mdadm/mdadm.conf'
qemu-img check -q "$tmp/qcow/old-root.qcow2" || fail 'no qcow2'

if exhaustive; then
	# Each of these fails and leaves nothing.
	qemu-img create -qf qcow2 -F raw -b "$tmp/outside" "$tmp/backed.qcow2" 1M
	create 1 --image "$tmp/backed.qcow2" bad
	says err 'backing file'
	tar -C "$tmp/tree" -Pcf "$tmp/up.tar" ../outside
	create 1 --image "$tmp/up.tar" bad
	says err 'leaves its root'
	ssh-keygen -q -t ed25519 -N '' -f "$tmp/private"
	create 1 -t base --ssh-key "$tmp/private" bad
	says err 'no public SSH key'
	ln -s /bin/false "$tmp/alpha/bin/dd"
	create 1 -t base bad
	rm "$tmp/alpha/bin/dd"
	pool_has raw 'one-root.img one-swap.img'
fi

# A task removes its directory, even parts that nobody may enter, as an unpacked guest has.
# shellcheck disable=SC2016
printf '#!/bin/sh\nmkdir -p "$(echo %s/task-*)/locked/in" && chmod 0 %s/task-*/locked\nexec %s "$@"\n' \
    "$tmp/state/xendeck" "$tmp/state/xendeck" "$(command -v mv)" >"$tmp/alpha/bin/mv"
chmod +x "$tmp/alpha/bin/mv"
deck 0 c volume clone one-swap.img copy.img
[ -z "$(find "$tmp" -name 'task-*')" ] || fail 'a task left its directory'
rm "$tmp/raw/copy.img" "$tmp/alpha/bin/mv"

deck 0 c volume snapshot one-swap.img before --yes
deck 0 c volume resize one-swap.img +8M --yes
deck 4 c volume resize one-swap.img 4M --yes
deck 0 c volume list --json
says out '"one-swap.img", "size_kb": 16384, "vm": "one"'
deck 0 c volume rollback one-swap.img before --yes
[ "$(stat -c %s "$tmp/raw/one-swap.img")" = 8388608 ] || fail 'not rolled back'
deck 0 c purge one-undone --yes
deck 4 c volume delete one-swap.img --yes

# All disks of a VM. One that lacks the snapshot is named, and stays as it is.
cp "$tmp/raw/one-root.img" "$tmp/root.was"
deck 0 c snapshot one good --yes
pool_has raw 'one-root.img one-swap.img snap.good..one-root.img snap.good..one-swap.img'
deck 1 c snapshot one good --yes
echo spoilt | tee -a "$tmp"/raw/one-{root,swap}.img >/dev/null
deck 1 c rollback one god --yes
says err 'did you mean "good"'
deck 4 c rollback one good
deck 0 c rollback one good --yes
cmp "$tmp/root.was" "$tmp/raw/one-root.img" || fail 'the root is not rolled back'
[ "$(stat -c %s "$tmp/raw/one-swap.img")" = 8388608 ] || fail 'the swap is not rolled back'
deck 0 c purge one-undone --yes
deck 0 c volume snapshot one-swap.img part --yes
deck 0 c rollback one part --dry-run
says err 'one-root.img has no such snapshot'
deck 0 c snapshot delete one part --yes
pool_has raw 'one-root.img one-swap.img'

deck 4 c delete one
says err one-root.img
deck 0 c delete one --yes
deck 0 c undelete one
pool_has raw 'one-root.img one-swap.img'
deck 0 c delete one --yes
deck 0 c purge one --yes
pool_has raw '*'
pool_has alpha/etc old.cfg

printf '%s\n' 'import os, re' 'name = "a"' 'acpi = True # on' >"$tmp/xm"
expect 0 convert "$tmp/xm"
in_order '^# xm only: import' '^acpi = 1 # on$'
echo 'memory = 2 * 512' >>"$tmp/xm"
expect 1 convert "$tmp/xm"
says err 'line 4'
exit $bad
