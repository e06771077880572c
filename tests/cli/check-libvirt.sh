#!/bin/bash
# VMs that libvirt manages are shown, but not changed, and no plan moves them.
uuids=yes
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

shows() { tm capture-pane -p | grep -qE -- "$1"; }
refused() { # ARGS...
	deck 4 c "$@"
	says err 'libvirt (manages|autostarts) .* on alpha.*virsh'
}

# shellcheck disable=SC2317 # until_true calls it
remembers_alpha() { "$build/xendeck" -c "$tmp/down.conf" failover alpha --confirm-down alpha --dry-run 2>/dev/null | grep -q web; }

for h in alpha beta; do
	world $h
	mkdir -p "$tmp/$h"/{run/libvirt/libxl,etc/libvirt/libxl/autostart}
done
ln -s "$tmp/beta" "$tmp/alpha/peers/beta"
ln -s /bin/false "$tmp/alpha/bin/ping"
for vm in shop bare web mail converted; do
	guest alpha "$vm"
	cp "$tmp/alpha/etc/$vm.cfg" "$tmp/beta/etc"
done
for vm in shop bare web; do runs alpha $vm; done
rm "$tmp"/{alpha,beta}/etc/bare.cfg

# As libvirt leaves them: only root may read the files.
for vm in Domain-0 shop bare '.a b'; do install -m 0 /dev/null "$tmp/alpha/run/libvirt/libxl/$vm.xml"; done
for vm in shop mail converted; do install -m 0 /dev/null "$tmp/alpha/etc/libvirt/libxl/$vm.xml"; done
for vm in shop mail undefined; do ln -s "../$vm.xml" "$tmp/alpha/etc/libvirt/libxl/autostart"; done

name=health.sh
HEALTH_ROOT=/nonexistent LIBVIRT_ROOT=$tmp/alpha sh -c '. backends/observe/health.sh; health' | grep ^libvirt | LC_ALL=C sort >"$tmp/out"
printf 'libvirt\t%s\t%s\n' '.a b' running bare running mail autostart shop autostart shop running |
    cmp -s - "$tmp/out" || fail 'other facts'

serve alpha beta
configure() { echo "clusters = ( { name = \"c\"; hosts = ( $(port=${1:-$port} hosts alpha), $(hosts beta) ); } );" >"$tmp/c.conf"; }
configure 1
mv "$tmp"/{c,down}.conf
configure

deck 0 c info shop
says out '^manager +libvirt'
deck 0 c info bare --json
says out '"manager": "libvirt"'
deck 0 c info web
lacks out libvirt
deck 0 c list --format json
says out '"name": "shop".*"manager": "libvirt"'
lacks out '"name": "web".*libvirt'

name=console
tm new-session -d -x 120 -y 30 "$build/xendeck -c $tmp/c.conf"
until_true 60 shows 'shop \(libvirt\)' || fail "the tree lacks the mark: $(tm capture-pane -p)"
! shows 'web \(libvirt' || fail 'web has the mark'
tm send-keys /shop Enter
until_true 30 eval '! shows web' || fail 'the filter is not applied'
tm send-keys Enter
until_true 30 shows 'Manager +libvirt on alpha' || fail "the details lack the manager: $(tm capture-pane -p)"
tm kill-server

refused kill shop --yes
exhaustive || exit 0

for vm in shop bare; do
	refused migrate $vm --to beta --yes
	refused move $vm --to beta --yes
	refused shutdown $vm --yes
	refused kill $vm --yes
	refused rename $vm other --yes
	refused set $vm --memory 256M --yes
	refused delete $vm --yes
	refused replicate $vm --to beta --yes
done
refused reboot shop --yes
refused pause shop --yes
refused save shop --yes
refused rollback shop before --yes
EDITOR=false refused edit shop
refused rename web mail --yes
refused start mail --on beta
refused delete mail --yes
rm "$tmp/beta/etc/mail.cfg"
refused def copy mail --from alpha --to beta --yes
refused update alpha --stuck shutdown --dry-run
deck 0 c start converted --dry-run
deck 0 c migrate web --to beta --dry-run

deck 1 c plan evacuate alpha
says out 'shop.*libvirt manages it'
says out 'web.*beta'
deck 0 c plan balance
says out 'libvirt manages shop'
deck 6 c outlook
says out 'shop is tied to alpha: libvirt manages it'
if grep -E 'create|destroy|shutdown|migrate|rename|pause|save|reboot' "$tmp"/{alpha,beta}/acts; then fail 'a host was changed'; fi

round='a namesake that xl runs'
guest beta shop
runs beta shop
deck 0 c kill "$(cut -d ' ' -f 5 "$tmp/beta/doms/1")" --yes
cp "$tmp/alpha/etc/shop.cfg" "$tmp/beta/etc"

round='alpha is down'
begin -c "$tmp/c.conf" guard
pause=1 until_true 60 remembers_alpha || fail 'the journal lacks alpha'
kill "$pid"
ends 0
deck 1 down failover alpha --confirm-down alpha --yes
says out 'shop.*libvirt manages it'
[ "$(domains beta)" = 'web -b----,' ] || fail "beta has $(domains beta)"
exit $bad
