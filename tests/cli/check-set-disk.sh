#!/bin/bash
# set: disks under any of their names, and what a failure leaves.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

cfg=alpha/etc/web.cfg
define() { # DEVICE...
	local device
	guest alpha web
	for device; do printf "'file:%s/raw/system.img,%s,w', " "$tmp" "$device"; done |
	    sed 's/.*/disk = [ & ]\n/' >>"$tmp/$cfg"
}
add() { deck "$1" c set web --add-disk 4M --pool raw --yes "${@:2}"; }
untouched() {
	lacks $cfg xvdb
	pool_has raw system.img
	[ -z "$(ls "$tmp"/state/xendeck/tasks-*/ 2>/dev/null)" ] || fail 'the task has left its directory'
}
truncate -s 1M "$tmp/raw/system.img"

define 51712 0x340 d2p1 268436224 sde
add 0 --dry-run
says err '^disk xvdf: add'

define 51712
for disk in 51712 xvda 0xca00; do
	deck 0 c set web --grow-disk $disk=+1M --dry-run
	says err '^disk 51712: 1M -> 2M'
done
deck 2 c set web --remove-disk xvda1 --dry-run
says err "no disk 'xvda1'"

# The checks come before any change.
add 1 --grow-disk +1M --add-nic xnebr0
untouched
[ "$(stat -c %s "$tmp/raw/system.img")" = $((1 << 20)) ] || fail 'the disk has grown'
add 0 --grow-disk +1M --dry-run
in_order 'xl .*create' 'grow|resize' 'new volume'

# The definition cannot be written, or only its result is lost.
cat >"$tmp/alpha/bin/mv" <<END
#!/bin/sh
case \$* in */etc/web.cfg) ;; *) exec $(command -v mv) "\$@" ;; esac
[ -e "\$FAKE/fail.before" ] || $(command -v mv) "\$@"
echo 'mv: Input/output error' >&2
exit 1
END
chmod +x "$tmp/alpha/bin/mv"
touch "$tmp/alpha/fail.before"
add 1
untouched
rm "$tmp/alpha/fail.before"
add 1
says $cfg web-xvdb.img
pool_has raw 'system.img web-xvdb.img'
rm "$tmp/alpha/bin/mv" "$tmp/raw/web-xvdb.img"

# The running VM has the disk under another name, and does not release it.
define 51712
runs alpha web
echo "{\"pdev_path\": \"$tmp/raw/system.img\", \"vdev\": \"xvda\", \"format\": \"raw\", \"readwrite\": 1}" >"$tmp/alpha/disks.web"
echo 'the guest still uses it' >"$tmp/alpha/fail.block-detach"
add 1 --remove-disk 51712 --lose-unwritten
[ "$(count alpha 'fail block-detach')" = 1 ] || fail 'it did not try to detach the disk'
untouched

add 0
says $cfg ',51712,.*web-xvdb.img,raw,xvdb,'
exit $bad
