#!/bin/bash
# Reboots and shutdowns of an HVM guest without PV drivers.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/storage.sh

# The host's seconds pass quickly.
cat >"$tmp/alpha/bin/sleep" <<'END'
#!/bin/sh
case $1 in 1) set -- 0.02 ;; 20) set -- 0.4 ;; esac
exec /bin/sleep "$1"
END
chmod +x "$tmp/alpha/bin/sleep"
for vm in win linux; do
	uuids=yes guest alpha $vm
	echo 'type = "hvm"' >>"$tmp/alpha/etc/$vm.cfg"
	printf 'hvm\n\n\n' >"$tmp/alpha/config.$(sed -n 's/^uuid = "\(.*\)"/\1/p' "$tmp/alpha/etc/$vm.cfg")"
	runs alpha $vm
done
printf '/local/domain/%s/control/feature-reboot = "%s"\n' 1 '' 2 1 >"$tmp/alpha/xenstore"

misses() { # PRESSES
	echo "$1" >"$tmp/alpha/bare.win"
	: >"$tmp/alpha/acts"
}
did() { [ "$(count alpha "begin $1")" = "$2" ] || fail "not $2 times: $1"; }
pressed_twice() { [ "$(count alpha 'begin shutdown win')" -ge 2 ]; }
nobody_presses() { ! grep -lsz "^FAKE=$tmp/alpha" /proc/[0-9]*/environ | sed 's/environ$/cmdline/' | xargs -r grep -ls xendeck-shutdown | grep -q .; }

round='only the guest without drivers is stopped and started'
misses 1
deck 0 c reboot win linux --dry-run
says err 'win reports no PV drivers, so it is shut down cleanly and started'
lacks err 'linux reports'
deck 0 c reboot win linux --yes
pressed_twice || fail 'the button was pressed once'
did 'create win' 1
did 'reboot linux' 1
did '(destroy|reboot win|shutdown linux)' 0

round='a kill is reported'
misses 99
deck 0 c stop win --hard --yes
says out 'win did not shut down in time, and was killed on alpha'
lacks out 'has stopped'
runs alpha win

exhaustive || exit 0

round='an unreadable xenstore is no sign of missing drivers'
mv "$tmp/alpha/bin/xenstore-ls" "$tmp"
ln -s /bin/false "$tmp/alpha/bin/xenstore-ls"
deck 0 c reboot linux --dry-run
says out 'xl reboot'
mv "$tmp/xenstore-ls" "$tmp/alpha/bin"

round='after a migration, only its NIC shows the drivers'
domid=$(FAKE=$tmp/alpha "$tmp/alpha/bin/xl" domid linux)
echo "/local/domain/$domid/device/vif/0/state = \"4\"" >"$tmp/alpha/xenstore"
deck 0 c reboot linux --dry-run
says out 'xl reboot'
sed -i 's/"4"/"1"/' "$tmp/alpha/xenstore"
deck 0 c reboot linux --dry-run
lacks out 'xl reboot'

round='it names the changes that it applies'
sed -i 's/^vcpus = 1/vcpus = 2/' "$tmp/alpha/etc/win.cfg"
deck 0 c reboot win --dry-run
says err 'vCPUs 1 -> 2.*This reboot applies that'
sed -i 's/^vcpus = 2/vcpus = 1/' "$tmp/alpha/etc/win.cfg"

round='a missed press is no reason to kill'
misses 1
deck 0 c stop win --hard --timeout 10m --yes
says out 'win has stopped'
did destroy 0
runs alpha win

round='a guest that could not start again is not stopped'
misses 0
mv "$tmp/alpha/etc/win.cfg" "$tmp"
deck 1 c reboot win --yes
says err 'will probably fail.*has no definition'
did shutdown 0
mv "$tmp/win.cfg" "$tmp/alpha/etc"

round='a cancelled reboot stops pressing'
misses 99
sed -i s/0.02/0.1/ "$tmp/alpha/bin/sleep"
begin -c "$tmp/c.conf" reboot win --yes
until_true 60 pressed_twice || fail 'the button was pressed once'
! nobody_presses || fail 'the presses have ended early'
kill -INT "$pid"
wait "$pid" || :
pid=
until_true 120 nobody_presses || fail 'the presses go on'
[ "$(count alpha 'begin shutdown')" -lt 15 ] || fail 'the presses went on to their limit'
did '(create|destroy)' 0

round='the controller dies before the start'
misses 99
begin -c "$tmp/c.conf" reboot win --yes
until_true 60 grep -q 'begin shutdown' "$tmp/alpha/acts" || fail 'no shutdown'
kill -9 -- "-$pid"
ends 137
misses 0
until_true 60 grep -q 'end stop win' "$tmp/alpha/acts" || fail 'the host did not press again'
until_true 60 grep -q 'end create win' "$tmp/alpha/acts" || fail 'it stays off'
until_true 60 nobody_carries_on || fail 'the job does not end'

round='the outcome of several VMs'
misses 99
deck 0 c stop win linux --hard --timeout 30s --yes
deck 0 c history --json
says out 'win had to be killed'

round='cluster stop'
for tool in systemctl systemd-run; do ln -s "$PWD/tests/fixtures/bin/timers" "$tmp/alpha/bin/$tool"; done
runs alpha win
misses 2
deck 0 c cluster stop --deadline 10m --yes
did destroy 0
exit $bad
