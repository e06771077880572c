#!/bin/bash
# Ordinary Xen installations: tests/fixtures/hosts, served by tests/lib/fakehost.py.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
python=$(python3 -c 'import sys; print(sys.executable)')
c=$tmp/case

use() { # CASE: copies it to $c, where a check may change it
	round=$1
	rm -rf "$c"
	cp -r "tests/fixtures/hosts/$1" "$c"
}

run() { # CODE ARGS...
	name=${*:2}
	timeout 200 "$python" tests/lib/fakehost.py "$build/xendeck" "$c" "${@:2}" \
	    > "$tmp/out" 2> "$tmp/err"
	local got=$?
	[ $got = "$1" ] || fail "exit code $got, not $1"
}

guest() { # FILE NAME [LINE]
	mkdir -p "$c/${1%/*}"
	printf 'name = "%s"\nmemory = 512\n%s\n' "$2" "${3:-}" > "$c/$1"
}

# --- xendomains ---
use xen-4.11
mkdir "$tmp/auto"
echo 'name = "web" # note' > "$tmp/auto/10-shop"
echo "XENDOMAINS_AUTO=$tmp/auto" > "$c/h1/xendomains"
if exhaustive; then
	run 0 evacuate --dry-run --verbose h1
	in_order 'disables the autostart entry' "xendeck-autostart disable $tmp/auto/10-shop" 'xl .*migrate'
	run 0 plan down h1
	says out 'When h1 boots, xendomains starts a second copy of web'
fi
mv "$c/h1/xendomains" "$c/h2/"
run 6 alarms
says out 'vm-autostart .*h2 starts a second copy'
run 0 autostart disable web --yes
[ -f "$tmp/auto.disabled/10-shop" ] || fail 'the entry was not set aside'
run 4 autostart enable web --on h2 --yes
mv "$c/h2/xendomains" "$c/h1/"
run 0 autostart enable web --yes
[ -f "$tmp/auto/10-shop" ] || fail 'the entry is not back'
run 0 autostart enable web --yes
[ -L "$tmp/auto/10-shop" ] || fail 'the copy is no link'
ln -sf "$c/h1/etc/web.cfg" "$tmp/auto/10-shop" # each run has its own copy of the case
run 0 autostart enable web --yes
says err 'at boot already'

# --- One writer per disk ---
for kind in control cdrom-first double-slash mapper unknown-sxp drbd; do
	use disk-$kind
	run 4 start --yes copy
	says err 'in use by shop on h1.*shared_disks'
	lacks err 'xl create'
done
run 4 start --yes copy --confirm-down copy

use disk-double-slash
ln -s /srv "$c/link"
guest h2/etc/copy.cfg copy 'disk = ["@CASE@/link/shop.img,,xvda"]'
run 4 start --yes copy

use two-files
guest etc/twin.cfg twin 'disk = ["/dev/mapper/vg0-web,,xvda"]'
run 4 start --yes web twin
echo '{"doms": [{"name": "web"}, {"name": "db"}]}' > "$c/host.json"
run 4 disk attach --yes db phy:/dev/vg0/web,xvdb,w
run 4 disk attach --dry-run web phy:/dev/mapper/vg0-web,xvdz,w
says err "already has"
for path in /dev/vg0/xdtpl.0000000a..base /dev/mapper/vg0-xdtpl.0000000a..base; do
	run 4 disk attach --yes db "phy:$path,xvdb,w"
	says err "is a template's copy"
done
run 0 disk attach --dry-run db phy:/dev/vg0/xdtpl.0000000a..base,xvdb,r
exhaustive || exit 0

# --- Guest files ---
use two-files
run 0 start --yes web
says err 'xl create .*/web.cfg'
mv "$c/etc/web.cfg" "$c/etc/site.cfg"
run 4 start --yes web
says err 'site.cfg and .*web-install.cfg'

use no-suffix
for copy in a.bak b.cfg.1 c~ d.dpkg-old xlexample.hvm; do guest "etc/$copy" stale; done
echo 'name = "stale-pool"' > "$c/etc/cpupool"
run 0 list vms
in_order '^c ' '^ok ' '^plain ' '^uni ' '^win '
lacks out stale

use cfg-unreadable
run 1 start --yes web
says err 'web.cfg: cannot parse line 1'
use defs-glob
run 0 info h1
says out 'etc/\*.cfg: No such file'
use maxvcpus
run 0 info web
says out '^vcpus +1$'

# --- Hosts ---
use autoballoon
run 0 start --yes web
run 0 alarms
run 0 fit 1GB
says out '^29 more'

use login-tcsh
run 0 start --yes web
says err 'xl create'

use xenstore-domain
run 0 alarms
run 0 plan evacuate h1

use zombie
run 4 start --yes web
run 0 start --yes --confirm-down web web

# --- Preflight ---
use ovs-vlan
run 0 preflight web
sed -i s/vif-openvswitch/vif-route/ "$c/h1/host.json"
guest h1/etc/web.cfg web 'kernel = "/boot/none"'
cp "$c/h1/etc/web.cfg" "$c/h2/etc/"
run 0 preflight web
says out 'Not checked: .*vif-route'
says out '/boot/none is missing on h2'
run 4 move --yes web

use disk-drbd
run 4 preflight shop
says out 'by-res/shop is missing'

use xen-4.11
sed -i s/4.11.4/4.11.1/ "$c/h2/host.json"
run 0 plan evacuate h1
says out 'migrate web from h1 to h2'

# --- Rules ---
guest h2/etc/db.cfg db
echo 'vms = ( { match = "*"; forbidden_hosts = [ "h2" ]; } );' > "$c/extra.conf"
run 4 migrate --dry-run web
run 4 start --dry-run db
run 0 migrate --dry-run web --to h2
says err 'warning: h2 is in the forbidden_hosts of web'
guest h1/etc/db.cfg db
echo 'groups = ( { name = "g"; vms = [ "*" ]; keep = "apart"; hard = true; } );' > "$c/extra.conf"
run 0 start --dry-run db
says out 'h2.*xl create'

# --- Values as people type them ---
use conf-units
printf 'mouse = "no";\nread_only = yes;\n' >> "$c/xendeck.conf"
tr '\n' '\r' < share/examples/one-host.conf > "$tmp/cr.conf"
expect 3 config check "$tmp/cr.conf"
says err 'its lines end with a carriage return alone'
expect 0 config check -v "$c/xendeck.conf"
in_order 'refresh = "1 min"' 'stale = "90 s"' 'tape = "1536 MiB"' \
    'read_only = true' 'mouse = false' 'reserve = "2 GiB"'
use conf-empty-value
expect 3 config check "$c/xendeck.conf"
one_sentence
says err ':1: "refresh" has no value'
exit $bad
