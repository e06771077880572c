# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# Optional profile: stock hosts without a BMC, set up as failover-other.md says. Then
# the package's guard under systemd. Run `make deb` first.
guests='check-one'
cleanup() {
	guard_stop
	stock_done
	rm -rf "$tmp"
}

# The unit of the manual's step 3.
sbd_unit() {
	sed -n '/^       \[Unit\]/,/WantedBy/s/^       //p' "$lab_dir/../../share/doc/failover-other.md" | sed 's|/dev/shared/|/dev/vgs/|'
}

stock_ready
xendeck_ready
definition check-one --memory 88 --disk check-one --tick 0
on alpha 'lvcreate -qq -L 4M -n sbd vgs && sbd -d /dev/vgs/sbd -1 15 -4 30 create' >/dev/null
on beta lab-disk activate sbd
for h in alpha beta; do
	on $h 'sed -i "s/^XENDOMAINS_SAVE=.*/XENDOMAINS_SAVE=\"\"/" /etc/default/xendomains'
	sed -i "s|name = \"$h\";|& fence = ( { agent = \"fence_sbd\"; run_on = \"peer\"; timeout = \"2m\"; \
	    options = [ \"devices=/dev/vgs/sbd\", \"plug=$h\" ]; } );|" "$conf"
done
sed -i 's|name = "lab";|& on_host_down = "auto";|' "$conf"
check "a VM starts" ends 0 'runs on alpha' xd start check-one --on alpha --yes
guard_start
check "without the daemon, HA is not armed" eventually 300 says 'not armed.*sbd' xd guard status
for h in alpha beta; do
	sbd_unit | on $h 'cat >/etc/systemd/system/sbd.service'
	check "sbd starts on $h" on $h 'systemctl daemon-reload && systemctl enable --now sbd && sync'
done
guard_stop # so that it tests the devices at once
guard_start
check "with it, HA is armed" eventually 600 says 'alpha fails: check-one would restart' xd guard status

# No process runs any more, sbd neither, and the kernel answers no ping. Xen and the
# guest go on.
before=$(boot_id alpha)
on alpha 'setsid sh -c "sleep 1; ip link set xenbr0 down; kill -STOP -1" </dev/null >/dev/null 2>&1 &'
check "alpha hangs, and guard fences it" eventually 400 grep -q 'fencing: alpha' "$tmp/guard.log"
check "Xen's watchdog resets it" eventually 200 grep -aq 'Watchdog timer.*fired' "$state/hosts/alpha/console.log"
# A server takes minutes to boot. This one would be back before the fence has ended,
# and guard would start the VM there.
lab power alpha off
check "guard fails it over" guard_says 'fail over alpha: 1 VM started'
lab up alpha
check "it boots again" eventually 600 has_rebooted alpha "$before"
check "without a second copy" only_on beta alpha check-one

check "HA is armed again" eventually 600 says 'beta fails: check-one would restart' xd guard status
on beta 'setsid sh -c "sleep 1; ip link set xenbr0 down" </dev/null >/dev/null 2>&1 &'
check "beta is cut off, and guard fails it over" guard_says 'fail over beta: 1 VM started'
check "beta has powered itself off" power_is beta off
guard_stop

lab push alpha "$build"/xendeck_*.deb /tmp/xendeck.deb
check "the package installs" on alpha 'dpkg -i /tmp/xendeck.deb && usermod -aG xendeck ops'
on alpha 'mkdir -p /etc/xendeck; cat >/etc/xendeck/xendeck.conf' <<'END'
clusters = ( { name = "one"; on_host_down = "auto"; hosts = ( { name = "alpha"; transport = "local"; } ); } );
END
check "systemd starts its guard" on alpha 'systemctl enable --now xendeck-guard && systemctl is-active xendeck-guard'
check "a member of its group puts it on hold" eventually 120 ends 0 'on hold' on alpha 'runuser -l ops -c "xendeck ha hold --for 1h"'
check "it reloads and restarts" on alpha 'systemctl reload xendeck-guard && systemctl restart xendeck-guard'
check "the journal stays shared" says '^2770 xendeck$' on alpha 'stat -c "%a %G" /var/lib/xendeck'
check "and the hold lasts" says 'on hold' on alpha xendeck guard status
check "it stops in order" says '^success$' on alpha 'systemctl stop xendeck-guard; systemctl show -P Result xendeck-guard'
