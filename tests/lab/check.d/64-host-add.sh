# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: two plain Debian servers become Xen hosts. alpha has a fixed
# address and a volume group; beta has DHCP and a blank disk.
cleanup() {
	stock_done
	rm -rf "$tmp"
}

tmp=$(mktemp -d)
conf=$tmp/xendeck.conf
plain_ready

# For another release, a host would build the agent, which takes hours in emulation.
add() { xd host add root@alpha beta --pool vg0 --disk /dev/vdb --yes ${XENDECK_LAB_SUITE:+--no-agent}; }
peer_login() { on "$1" ssh -o BatchMode=yes "${@:3}" "$(host_address "$2")" true; }

for h in alpha beta; do check "$h has no Xen" eventually 120 on $h '! command -v xl'; done
on alpha 'vgcreate -qq vg0 /dev/vdb'
check "the system's disk is refused" ends 4 'holds data' xd host add root@beta --pool vg0 --disk /dev/vda --yes

before=$(on alpha cat /etc/network/interfaces)
on alpha 'cat >/etc/network/if-up.d/break; chmod +x /etc/network/if-up.d/break' <<'END'
#!/bin/sh
[ "$IFACE" != xenbr0 ] || ip link set enp0s3 nomaster
END
check "a bridge that cuts alpha off is undone" ends 1 'no login came through xenbr0, so the change was undone' add
ssh_forget alpha
check "its network is as before" on alpha '! test -e /sys/class/net/xenbr0 && ip route | grep "^default.* enp0s3"'
check "with its link-local address" says fe80 on alpha ip -6 address show enp0s3
check "and so is its file" test "$(on alpha cat /etc/network/interfaces)" = "$before"
check "no configuration was written" not test -e "$conf"

on alpha rm /etc/network/if-up.d/break
check "the same command finishes the work" ends 0 'Added 2 hosts' add
for h in alpha beta; do
	ssh_forget $h
	check "$h runs Xen with a fixed dom0" says 'dom0_mem=512M,max:512M' on $h xl info
	check "its bridge has the NIC's MAC address" says 52:54:00:77 on $h cat /sys/class/net/xenbr0/address
	check "its pool is active" says twi-a on $h lvs vg0/pool
	[ -z "${XENDECK_LAB_SUITE:-}" ] || continue
	check "after host add alone, its metrics come from libxenstat" ends 0 '^stats +libxenstat$' xd info $h
	check "and list shows its CPU and memory" ends 0 "^$h .*agent .* [0-9.]+ +[0-9.]+[MG]/" xd list hosts
done
check "beta still renews its lease" on beta 'pgrep -f "dh(client|cpcd).*xenbr[0]"'
check "a third run changes nothing" ends 0 'Nothing to do' add
check "doctor finds no problem" ends 0 . xd doctor --timeout 5m

on alpha 'lvcreate -qq -V 16M -T vg0/pool -n web; cat >/etc/xen/web.cfg' <<'END'
name = "web"
kernel = "/vmlinuz"
extra = "root=/dev/none rootwait"
memory = 128
disk = [ "/dev/vg0/web,raw,xvda,rw" ]
vif = [ "bridge=xenbr0" ]
END
check "a VM starts" ends 0 'runs on alpha' xd start web --yes
check "and gets a replica" ends 0 . xd replicate web --to beta --yes
check "a host with a replica stays" ends 4 'has a replica of web' xd host remove beta --yes
check "the replica is deleted" ends 0 . xd replica delete web --on beta --yes
check "beta can log in to alpha" peer_login beta alpha
check "beta is removed" ends 0 'Removed the host beta' xd host remove beta --yes
check "its key is revoked" says 'Permission denied' peer_login beta alpha -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null
boot=$(boot_id beta)
check "it is added again" ends 0 'Added the host beta' xd host add beta --yes
check "without a reboot" test "$(boot_id beta)" = "$boot"
check "and alpha logs in to it" peer_login alpha beta
