#!/bin/bash
# What the model knows of disks: formats, dependants, space, and hosts that are down.
export LOGINS=real # it counts them
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

vm() { guest alpha "$1" && echo "disk = [ $2 ]" >>"$tmp/alpha/etc/$1.cfg"; } # NAME DISKS
shows() { qemu-img compare -qf raw -F "$1" "$tmp/data" "$2" || fail "$2 is not the disk"; } # FORMAT FILE
tool() { printf '#!/bin/sh\n%s\n' "$2" >"$tmp/alpha/bin/$1" && chmod +x "$tmp/alpha/bin/$1"; } # NAME SCRIPT
clear_all() { rm -rf "$tmp"/{raw,qcow,alpha/etc,alpha/doms}/*; }
head -c 2M /dev/urandom >"$tmp/data"

round='an overlay called .img, in a directory that is no pool'
mkdir "$tmp/web"
cp "$tmp/data" "$tmp/raw/base.img"
qemu-img create -qf qcow2 -F raw -b ../raw/base.img "$tmp/web/web-root.img"
vm base "'$tmp/raw/base.img,raw,xvda,rw'"
vm web "'tap:qcow2:$tmp/web/web-root.img,xvda,w'"
for words in 'delete base' 'move base --pool qcow' 'volume resize base.img 1M --shrink'; do
	# shellcheck disable=SC2086
	deck 4 c $words --yes
	says err 'backing file of .*web-root.img, a disk of web'
done
deck 0 c volume resize web-root.img 3M --yes
deck 0 c volume list --json
says out '"web-root.img", "size_kb": 3072, "vm": "web"'
deck 0 c clone web twin --keep-identity --no-start --yes
shows qcow2 "$tmp/web/twin-root.qcow2"
deck 0 c backup create web
deck 0 c backup restore web --yes
rm "$tmp/raw/base.img"
shows qcow2 "$tmp/web/web-root.img"
deck 0 c move web --pool raw --yes
shows raw "$tmp/raw/web-root.img"
says alpha/etc/web.cfg 'web-root.img,raw'
clear_all

exhaustive || exit 0

round='a raw disk called .qcow2, whose guest wrote a header'
qemu-img create -qf qcow2 -F raw -b "$tmp/data" "$tmp/qcow/sly-root.qcow2"
truncate -s 1M "$tmp/qcow/sly-root.qcow2"
vm sly "'$tmp/qcow/sly-root.qcow2,raw,xvda,rw'"
deck 0 c backup create sly
deck 0 c backup extract sly --to "$tmp/image"
cmp "$tmp/image" "$tmp/qcow/sly-root.qcow2" || fail 'its header was believed'
deck 0 c clone sly copy --keep-identity --no-start --yes
says alpha/etc/copy.cfg 'copy-root.img,raw'
clear_all

round='a read error in an image'
seq 1000000 | head -c 4M >"$tmp/text"
qemu-img convert -c -f raw -O qcow2 "$tmp/text" "$tmp/qcow/torn.qcow2"
head -c 2K /dev/zero | tr '\0' '\377' | dd of="$tmp/qcow/torn.qcow2" bs=1K seek=320 conv=notrunc status=none
vm torn "'$tmp/qcow/torn.qcow2,qcow2,xvda,rw'"
deck 1 c backup create torn
says err 'Input/output error'
deck 0 c backup list torn --json
silent out
clear_all

round='snapshots follow their volume'
cp "$tmp/data" "$tmp/raw/db-root.img"
vm db "'$tmp/raw/db-root.img,raw,xvda,rw'"
deck 0 c volume snapshot db-root.img a --yes
deck 0 c delete db --yes
pool_has raw 'deleted.db-deleted.TIME..db-root.img snap.a..deleted.db-deleted.TIME..db-root.img'
deck 0 c undelete db
pool_has raw 'db-root.img snap.a..db-root.img'

round='a tool that exits with 0 and does nothing'
for pair in 'mv:delete db' 'truncate:volume resize db-root.img 3M' 'rm:volume delete snap.a..db-root.img' 'qemu-img:move db --pool qcow'; do
	tool "${pair%:*}" "case \$* in *.img* | *.qcow2*) ;; *) exec $(command -v "${pair%:*}") \"\$@\" ;; esac"
	# shellcheck disable=SC2086
	deck 1 c ${pair#*:} --yes
	rm "$tmp/alpha/bin/${pair%:*}"
	pool_has raw 'db-root.img snap.a..db-root.img'
done

round='a path that xenstore escapes'
cp "$tmp/data" "$tmp/raw/zoë.img"
mv "$tmp"/alpha/bin/xenstore-ls "$tmp/xenstore-ls"
tool xenstore-ls "[ \"\$2\" = /local/domain/0 ] || exec $tmp/xenstore-ls \"\$@\"
printf '%s\\n' '/local/domain/0/backend/qdisk/1/51712/params = \"aio:$tmp/raw/zo\\xc3\\xab.img\"'"
deck 1 c volume delete zoë.img --yes
says err 'in use by a VM'
mv "$tmp/xenstore-ls" "$tmp"/alpha/bin/xenstore-ls
rm "$tmp/raw/zoë.img"

round='a full pool'
tool df 'echo /dev/x 65536 63488 2048 97% /x'
deck 1 c move db --pool qcow --dry-run
says err 'too full'
rm "$tmp/alpha/bin/df"

round='a host that has the tools of ZFS, but not its modules'
cp "$tmp/c.conf" "$tmp/usual.conf"
sed -i 's|pools = (|& { name = "tank"; type = "zfs"; location = "tank/vms"; },|' "$tmp/c.conf"
for why in 'are not loaded' 'cannot be auto-loaded'; do # libzfs_util_os.c
	tool zfs "echo 'The ZFS modules $why.' >&2; exit 1"
	deck 0 c volume list
	says out db-root.img
	lacks err ZFS
done
rm "$tmp/alpha/bin/zfs"
mv "$tmp/usual.conf" "$tmp/c.conf"

round='a job outlives a console that is killed'
tool mv "case \$* in *xdtmp*) touch $tmp/renaming; until [ -e $tmp/go ]; do sleep 0.1; done ;; esac; exec $(command -v mv) \"\$@\""
begin -c "$tmp/c.conf" clone db late --keep-identity --no-start --yes
until_true 60 test -e "$tmp/renaming" || fail 'no rename'
kill -9 -- "-$pid"
ends 137
touch "$tmp/go"
until_true 60 test -e "$tmp/alpha/etc/late.cfg" || fail 'nobody went on with it'
rm "$tmp/alpha/bin/mv"
pause=0.4 until_true 60 nobody_carries_on || fail 'the background process stays'

round='logins'
logins() { grep -c 'Accepted publickey' "$tmp/sshd.log"; }
mkdir -p "$tmp/plain/etc"
tar -C "$tmp/plain" -cf "$tmp/root.tar" .
before=$(logins)
deck 0 c template add plain "$tmp/root.tar" --setup none
deck 0 c backup verify web
[ "$(logins)" = "$before" ] || fail 'work on this machine contacted a host'
deck 0 c volume create last 1M --pool raw
[ "$(logins)" = $((before + 1)) ] || fail "$(($(logins) - before)) logins, not one to observe, list and act"

round='a host that is down'
unserve
deck 1 c volume list
says out '\(last known\) +db-root.img +2.0M'
exit $bad
