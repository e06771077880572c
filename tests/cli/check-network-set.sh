#!/bin/bash
# A network keeps its bridge, VLAN and trunk while NICs have them, since those would not follow.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/pair.sh

everywhere t1 "vif = [ 'bridge=xenbr0,script=vif-bridge-trunk' ]"
everywhere shop "vif = [ 'bridge=xenbr0.10,script=vif-xendeck-vlan-filtered,ip=192.0.2.5' ]"
deck 0 c network add lab --trunk yes
deck 0 c network add dmz --vlan 10
deck 4 c network set lab --trunk no --vlan 20 --yes
says err 'network lab.*: t1\. .*nic remove'
deck 4 c config set network.lab.trunk false --yes
says err 'filter-nic'
deck 4 c network set dmz --vlan 20 --yes
says err 'network dmz.*: shop\.'

round='the cure'
deck 0 c start t1 --on alpha
deck 0 c set t1 --filter-nic 0 --yes
deck 4 c network set lab --trunk no --yes
says err 'reboot VM --cold'
deck 0 c stop t1 --yes
deck 0 c network set lab --trunk no --yes

exhaustive || exit 0

round='another bridge or type'
deck 4 c network set dmz --bridge br1 --yes
deck 4 c network set dmz --type nat --vlan 0 --subnet 10.8.0.0/24 --yes

round='another subnet first'
deck 0 c network add elsewhere --bridge br7 --vlan 10
deck 0 c network set dmz --subnet 203.0.113.0/24 --yes
deck 4 c network set dmz --vlan 20 --yes
deck 0 c network set dmz --subnet 192.0.2.0/24 --yes

round='a network without settings'
deck 0 c network add plain
deck 0 c network show plain

round='changes that leave no NIC behind'
deck 0 c network set dmz --bridge xenbr0 --dns 192.0.2.53 --yes
deck 0 c network set lab --trunk yes --yes
deck 0 c network add other --vlan 10 --subnet 198.51.100.0/24
deck 0 c network set other --vlan 30 --yes
exit $bad
