#!/bin/bash
# New NICs get the filter, doctor names the others, and a start installs it on a host without it.
# tests/unit/check-vif-filter.sh looks at the packets.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/pair.sh

scripts=filter/etc/xen/scripts
mkdir -p "$tmp"/{alpha,beta}/root/{proc/sys/net/ipv4,sys/class/net/xenbr0/bridge}
# shellcheck disable=SC2016
for h in alpha beta; do program $h/bin/sh 'LINKS_ROOT=$FAKE/root exec /bin/sh "$@"'; done
ln -sf "$PWD/tests/fixtures/bin/dom0" "$tmp/alpha/bin/ssh"
everywhere old "vif = [ 'bridge=xenbr0,script=vif-bridge', 'mac=00:16:3e:00:00:02,script=vif-nat,ip=10.8.0.5' ]"
deck 6 c status --json
says out 'a routed or NAT NIC has no filter: old'
deck 0 c network add inner --type nat --subnet 10.8.0.0/24
deck 6 c status --json
says out 'reach the hosts and fence devices[^"]*: old'
lacks out 'reach your VLANs'
deck 0 c network add dmz --vlan 10
says err 'can reach the VLAN.*: old'
says err 'nic filter VM'
deck 6 c status --json
says out 'reach your VLANs[^"]*: old'
deck 6 c doctor --json
says out 'reach your VLANs: old'
says out 'reach the hosts and their fence devices: old'

round='the cure'
deck 0 c start old --on alpha
deck 0 c nic filter old --yes
for h in alpha beta; do
	says $h/etc/old.cfg 'bridge=xenbr0,script=vif-bridge-filtered.*ip=10.8.0.5,script=vif-nat-filtered'
	says $h/$scripts/xendeck-filter.nft 'kept_apart \{ 127.0.0.1 \}'
done
deck 6 c status --json
says out 'unfiltered until [^"]*reboot VM --cold: old'
deck 0 c reboot old --cold --yes
deck 0 c status
deck 0 c stop old --yes
deck 4 c nic trunk old 1 --yes

round='a new fence device'
program fence 'echo Status: ON'
deck 0 c fence add beta --agent "$tmp/fence" --ip 192.0.2.77 --yes
for h in alpha beta; do says $h/$scripts/xendeck-filter.nft 192.0.2.77; done
deck 6 c doctor --json
lacks out 'These VMs|does not keep'

round='a host without the filter'
rm -r "$tmp/beta/filter"
everywhere shop
deck 0 c nic add shop xenbr0
says beta/etc/shop.cfg script=vif-bridge-filtered
rm -r "$tmp"/{alpha,beta}/filter
deck 0 c start shop --on alpha
deck 0 c migrate shop --to beta --yes
[ -x "$tmp/beta/$scripts/vif-bridge-filtered" ] || fail 'beta has no filter'

deck 6 c doctor --json
says out 'beta does not keep its routed and NAT guests'
deck 0 c nic filter old --yes
deck 6 c doctor --json
lacks out 'does not keep'

round='a host that has the filter, but no definition that names it'
deck 0 c stop shop --yes
rm "$tmp/alpha/etc/shop.cfg"
sed -i 's/vif-bridge-filtered/vif-bridge/' "$tmp/alpha/etc/old.cfg"
echo '# an earlier release' >>"$tmp/alpha/$scripts/xendeck-filter"
deck 0 c start shop --on alpha
says out 'install the filter'
says alpha/$scripts/xendeck-filter 'an earlier release'
sed -i 's/vif-bridge/&-filtered/' "$tmp/alpha/etc/old.cfg"

round='a peer that could not filter a NAT guest'
deck 0 c start old --on alpha
rm "$tmp/beta/$scripts/vif-nat-filtered"
deck 4 c migrate old --to beta --dry-run
says err 'beta is not prepared to filter NICs .xendeck host add beta --forwarding'

exhaustive || exit 0

round='a network that may reach the hosts'
deck 0 c network set inner --reach-hosts yes
says beta/$scripts/xendeck-filter.nft 'allowed ip saddr 10.8.0.1-'
deck 0 c network set inner --reach-hosts no
lacks beta/$scripts/xendeck-filter.nft 'allowed ip saddr'

round='a running guest'
deck 0 c nic attach shop bridge=xenbr0 --dry-run
says out script=vif-bridge-filtered

round=trunks
deck 0 c nic trunk old 0 --yes
deck 0 c nic filter old --yes
says beta/etc/old.cfg 'bridge=xenbr0,script=vif-bridge-trunk"'
deck 0 c network add tags --trunk yes
deck 0 c nic add old tags
says beta/etc/old.cfg 'script=vif-bridge-trunk.*script=vif-bridge-trunk'
deck 3 c network add wrong --trunk yes --vlan 10
deck 3 c network add wrong --reach-hosts yes
deck 2 c nic trunk old 7
expect 0 --demo nic filter web1 --yes
exit $bad
