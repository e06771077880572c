#!/bin/bash
# No "ok" without evidence: see blind.py. The cluster has one of everything that the
# reports show, so that a failure which passes for "none" changes their answer.
# long
# shellcheck source=tests/lib/nas.sh
. "$(dirname "$0")/../lib/nas.sh"
need setpriv

templates=$tmp/admin/images/templates
cases='(health|volume list|template list): (fail beta (vgs|df|awk|flock)$|close .*/(etc|export)$|stale|vanish)'
! exhaustive || cases=
export BLIND_CASES=${BLIND_CASES-$cases}
configure "refresh = \"5 s\"; stale = \"30 s\"; pools = ( { name = \"nas\"; type = \"dir\"; location = \"$nas\"; } );"
sed -i "s|backup_store =|isos = \"/run/own/isos\"; templates = \"$templates\"; &|
    s|$tmp/store|$tmp/admin/store|" "$tmp/c.conf"
install -D /dev/null "$templates/base/disk.raw"
printf '1\tnone\tpvh\ntoken\n' >"$templates/base/info"
for h in alpha beta; do
	mount_share $h
	install -D /dev/null "$tmp/$h/root/run/own/isos/debian.iso"
done
truncate -s 4M "$tmp/export/web.img"
pvh_guest beta web "file:$nas/web.img"
cp "$tmp"/{beta,alpha}/etc/web.cfg
echo 1048576 >"$tmp/alpha/pool-kb"
mkdir -p "$tmp/state" "$tmp/admin/store" "$tmp/beta/root/sys/module/dm_thin_pool"
if exhaustive; then
	tools_guest beta dns lvm
	at beta 'lvcreate -qq -y -V 4M -n db-disk -T beta/pool'
	pvh_guest beta db phy:/dev/beta/db-disk
	deck 0 c replicate db --to alpha
	deck 0 c snapshot db before --yes
	deck 0 c snapshot dns before --yes
	deck 0 c backup create dns --yes
	guest beta spare
fi

mkdir "$tmp/slow"
for tool in vgs lvs dmsetup; do
	mv "$bin/$tool" "$tmp/slow"
	install tests/blind/recall "$bin/$tool"
done
# What a mock runs does not count.
for mock in "$bin"/* "$tmp/mock/ssh"; do
	# shellcheck disable=SC2016 # the mock expands it
	! cmp -sn 9 "$mock" tests/blind/shim || sed -i '1a PATH=${PATH#"$BLIND"/*:}' "$mock"
done

! exhaustive || cc -shared -fPIC -o "$tmp/clock.so" tests/fixtures/clock.c
mkdir "$tmp/shims"
install tests/blind/shim "$tmp/shim"
python3 -c 'import os, sys
names = {name for folder in sys.argv[2].split(":") if os.path.isdir(folder) for name in os.listdir(folder)}
for name in names: os.link(sys.argv[1] + "/shim", sys.argv[1] + "/shims/" + name)' "$tmp" "$bin:$PATH"
sed -i "s|PATH=\"|BLIND=\"\$BLIND\" &\$BLIND/\${1##*/}:|
    s|HEALTH_ROOT=[^ ]*|HEALTH_ROOT=\$BLIND/\${1##*/}.root|" "$tmp/login"
name=blind.py
: >"$tmp/out"
python3 tests/blind/blind.py "$build/xendeck" "$tmp" "$tmp"/{beta/{etc,auto,copies,root},export,admin} ||
    fail 'see above'
