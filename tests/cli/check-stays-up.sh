#!/bin/bash
# What would keep a VM down at its next reboot, or at its host's next boot.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

thin_hosts=alpha configure
logs=$tmp/alpha/root/var/log/xen
mkdir -p "$logs"
at alpha 'DISK_SIZE=4M xen-create-image web lvm && xl create etc/web.cfg' || fail 'cannot create web'

round='xl would keep a NIC without a bridge'
deck 1 c nic attach web bridge=xenbr7 --yes
says err 'no such bridge'
lacks alpha/acts network-attach

round='xl would undo the rename of a guest that has arrived'
mv "$logs"/xl-web{,--incoming}.log
deck 4 c rename web shop --yes
says err 'xendeck reboot web --cold'
mv "$logs"/xl-web{--incoming,}.log

round='a guest that has not run since its host booted'
stop_all alpha
printf '%s\n' 'Waiting for domain web (domid 1) to die [pid 99]' 'Domain 1 has shut down, reason code 0 0x0' >"$logs/xl-web.log"
"$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" || :
lacks out '^problem.*web'
mv "$logs" "$logs.unreadable"
"$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" || :
lacks out '^problem.*web'
mv "$logs.unreadable" "$logs"
touch -d @1000000000 "$logs/xl-web.log"
if [ "$(cut -d . -f 1 /proc/uptime)" -gt 180 ]; then # else xendomains may be yet to come
	deck 6 c status
	says out '^problem.*web'
	deck 0 c stop web --yes
	"$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" || :
	lacks out '^problem.*web'
fi

round='a new VM starts at boot as its neighbours do'
deck 0 c clone web spare --keep-identity --no-start --dry-run
cat "$tmp/err" >>"$tmp/out"
says out 'Nothing starts spare at boot'
deck 0 c clone web shop --keep-identity --yes
[ "$tmp/alpha/auto/shop.cfg" -ef "$tmp/alpha/etc/shop.cfg" ] || fail 'shop has no autostart entry'

round='saved memory is private'
at alpha xl create etc/web.cfg
deck 0 c save web "$tmp/web.save" --yes
[ "$(stat -c %a "$tmp/web.save")" = 600 ] || fail 'others can read it'

round='a reboot that fails'
echo 'xc: error: panic: xg_dom_core.c:689: xc_dom_find_loader: no loader found: Invalid kernel' >"$tmp/alpha/fail.build"
deck 1 c reboot shop --yes
says err 'could not reboot shop.*Invalid kernel'
