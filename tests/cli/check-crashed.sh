#!/bin/bash
# A VM that crashed before the command began, with no guard: its time, and its last output.
# tier: all
uuids=yes
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

ended() { # HOST NAME SECONDS REASON...: xl's log of one domain for each reason
	local log=$tmp/$1/root/var/log/xen/xl-$2.log reason
	for reason in "${@:4}"; do
		echo "Waiting for domain $2 (domid 7) to die [pid 99]"
		case $reason in
		failed | building)
			printf '%s\n' 'Domain 7 has shut down, reason code 1 0x1' 'Action for shutdown reason code 1 is restart' \
			    'Domain 7 needs to be cleaned up: destroying the domain' 'Done. Rebooting now'
			[ "$reason" = building ] || printf 'libxl: error: %s\n' \
			    'libxl_bootloader.c:649:bootloader_finished: Domain 8:bootloader failed - consult logfile /var/log/xen/bootloader.8.log' \
			    'libxl_create.c:1695:domcreate_rebuild_done: Domain 8:cannot (re-)build domain: -3' \
			    'libxl_domain.c:354:libxl_domain_info: Domain 8:Getting domain info: No such process' ;;
		killed) echo 'Domain 7 has been destroyed.' ;;
		*) printf 'Domain 7 has shut down, reason code %s 0x%s\nDone. Exiting now\n' "$reason" "$reason" ;;
		esac
	done >"$log"
	touch -d "@$((1700000000 + $3))" "$log"
}

for h in alpha beta; do
	world $h
	mkdir -p "$tmp/$h/root/var/log/xen/console"
done
# shellcheck disable=SC2016
printf '#!/bin/sh\nHEALTH_ROOT=$FAKE/root exec /bin/sh "$@"\n' | install /dev/fd/0 "$tmp/alpha/bin/sh"
for tool in vgs lvs; do ln -s /bin/true "$tmp/alpha/bin/$tool"; done
for vm in web old hung moved revived halted up kept unbootable abandoned rebooted; do guest alpha $vm; done
sed -i /uuid/d "$tmp/alpha/etc/old.cfg"
cp "$tmp"/alpha/etc/* "$tmp/beta/etc"
runs alpha up
runs alpha kept ---sc-
ended alpha web 1 killed
ended beta web--incoming 50 1 3
ended alpha old 2 3
ended alpha hung 3 4
ended alpha moved 4 3
ended beta moved 60 0
ended alpha revived 5 3 killed
ended alpha halted 6 0
ended alpha up 7 3
ended alpha kept 8 3
ended alpha unbootable 9 failed
ended alpha abandoned 10 building
ended alpha rebooted 11 building 0
echo 'an earlier run' >"$tmp/alpha/root/var/log/xen/console/guest-web.log"
printf '\e[2J\e]0;title\aKernel \e[31mpanic\r\n' >"$tmp/beta/root/var/log/xen/console/guest-web--incoming.log"
: >"$tmp/alpha/root/var/log/xen/console/guest-hung.log"
serve alpha beta
echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha beta) ); } );" >"$tmp/c.conf"

deck 0 c list --format json
says out '"web".*"state": "dormant".*"crashed_at": 1700000050'
says out '"old".*"crashed_at": 1700000002'
says out '"hung".*"crashed_at": 1700000003'
says out '"kept".*"state": "crashed".*"crashed_at": 1700000008'
says out '"unbootable".*"crashed_at": 1700000009'
says out '"abandoned".*"crashed_at": 1700000010'
lacks out '"(moved|revived|halted|up|rebooted)".*crashed'
deck 0 c info unbootable
says out '^reboot +failed: bootloader failed - consult logfile /var/log/xen/bootloader.8.log$'
deck 0 c info web
says out '^state +crashed on beta.*22:14'
"$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" && fail 'all is ok'
says out crashed

round="guard's probe has the same reader"
for row in '7 old:yes' '7 unbootable:yes' '6 unbootable:no' '7 rebooted:no' '7 halted:no' '7 unknown:cannot'; do
	HEALTH_ROOT=$tmp/alpha/root UPDATE_ROOT=/nonexistent sh -c "$(cat core/xen/xllog.sh core/commands/probe.sh)" probe tell "crashed ${row%:*}" >"$tmp/out"
	says out "^xendeck-probe:crashed:${row#*:}\b"
done

round='the last output'
deck 0 c console web --log
[ "$(cat "$tmp/out")" = 'Kernel panic' ] || fail 'other output'
silent err
deck 1 c console web
says err 'xendeck console web --log'
deck 1 c console old --log
says err 'no log of old: it has not run there'
deck 1 c console hung --log
says err 'is empty.*console=hvc0'
rm -r "$tmp/alpha/root/var/log/xen/console"
deck 1 c console old --log
says err 'keeps no log.*xendeck host add alpha'

round='a stop ends the crash, and so does a deletion'
deck 0 c stop old --yes
deck 0 c list
says out '^web .* crashed'
says out '^old .* dormant'
cp "$tmp/alpha/etc/hung.cfg" "$tmp/namesake"
deck 0 c delete hung --yes
cp "$tmp/namesake" "$tmp/alpha/etc/hung.cfg"
deck 0 c list
says out '^hung .* dormant'

round='the crash follows a rename'
deck 0 c rename web broken --yes
guest alpha web
deck 0 c list
says out '^broken .* crashed'
says out '^web .* dormant'
deck 0 c console broken --log
says out 'Kernel panic'

round='a domain that stays after its shutdown'
for vm in stuck preserved rebooting saving; do guest alpha $vm; done
echo 'on_poweroff = "preserve"' >>"$tmp/alpha/etc/preserved.cfg"
runs alpha stuck ---s--
runs alpha preserved ---s--
runs alpha rebooting ---sr-
runs alpha saving ---ss-
deck 6 c status
says out 'down, but should run: stuck$'
in_order 'xendeck kill stuck' 'Then start it'
deck 0 c kill stuck --yes
deck 0 c start stuck --yes
deck 6 c status
lacks out stuck
