#!/bin/bash
# host remove and host add while HA is on, with a fault in each outside tool.
# tier: all
thin_hosts='alpha beta gamma'
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

corosync=root/etc/corosync/corosync.conf
has_nodes() { # 'TWO-NODE NAME ID...'
	local h
	for h in alpha gamma; do
		[ "$(awk '/\t(two_node|name|nodeid):/ { print $2 }' "$tmp/$h/$corosync" | xargs)" = "$1" ] || fail "$h has other nodes"
		[ "$(grep -c consensus: "$tmp/$h/$corosync")" = "${1%% *}" ] || fail "the consensus of $h does not follow two_node"
	done
}
add_beta() { # CODE [PASSWORD ADDRESS]
	ask "$1" "$(printf '%s\n' fence_mock "${3:-beta}" admin '' "${2:-secret-beta}")" -c "$tmp/c.conf" host add root@beta --bridge none --yes
}

for h in $thin_hosts; do
	mkdir -p "$tmp/$h/root/sys/hypervisor"
	echo xen >"$tmp/$h/root/sys/hypervisor/type"
	echo dom0_mem=1024M >"$tmp/$h/commandline"
	answers+=(fence_mock "$h" admin '' "secret-$h")
done
trust_devices
ask 0 "$(printf '%s\n' "${answers[@]}")" -c "$tmp/c.conf" ha enable --yes
start_guard alpha
cp "$tmp/cib.xml" "$tmp/three.xml"

round=remove
for fault in beta/fail.systemctl beta/idle.systemctl gamma/fail.corosync-quorumtool alpha/{fail,idle}.cibadmin \
    alpha/{fail,idle}.corosync-cfgtool gamma/stuck.consensus alpha/{fail,idle}.crm_node; do
	touch "$tmp/$fault"
	deck 1 c host remove beta --yes
	rm "$tmp/$fault"
	grep -q '"beta"' "$(settings alpha)" || fail "beta is gone despite $fault"
	keeps_turns_apart alpha gamma
done
deck 0 c host remove beta --yes
has_nodes '1 alpha 1 gamma 3'
says cib.xml 'value="alpha gamma"'
says cib.xml 'name="token" value="6000ms"'
[ ! -e "$(settings beta .)" ] || fail 'beta has the passwords'

round='an outdated list does not bring the host back'
deck 0 c ha enable --yes
lacks c.conf '"beta"'
has_nodes '1 alpha 1 gamma 3'
cp "$tmp/c.conf" "$tmp/pair.conf"

round=add
deck 4 c host add root@beta --bridge none --yes
says err 'HA needs a fence device for beta'
add_beta 1 secret-gamma gamma
says out 'same fence device'
add_beta 1 wrong
says out 'login failed'
! grep -q '"beta"' "$(settings alpha)" "$(settings gamma)" || fail 'beta stays in the settings'
for fault in beta/fail.systemctl alpha/{fail,idle}.corosync-cfgtool gamma/stuck.consensus; do
	touch "$tmp/$fault"
	add_beta 1
	rm "$tmp/$fault"
	has_nodes '1 alpha 1 gamma 3'
	keeps_turns_apart alpha gamma
done
says cib.xml 'name="token" value="6000ms"'
cp "$tmp/three.xml" "$tmp/cib.xml" # as Pacemaker would, when beta joins
deck 0 c config set cluster.c.fence_delay 4s --yes # only on the hosts
add_beta 0
has_nodes '0 alpha 1 gamma 3 beta 4'
same "$tmp"/{alpha,beta}/$corosync
same "$(settings alpha)" "$(settings beta)"
says cib.xml 'value="alpha gamma beta"'
says cib.xml 'name="token" value="4000ms"'
deck 0 c host add root@beta --bridge none --yes
says err 'Nothing to do'

round='an outdated list does not shrink the cluster'
deck 4 pair ha enable --replace-settings --yes
says err 'changed there|no fence device'
stop_guard alpha
deck 0 pair ha disable --yes
[ ! -e "$tmp/beta/$corosync" ] || fail 'beta was left out'
exit $bad
