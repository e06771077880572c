#!/bin/bash
# The hosts have full domain names with a capital, which differ from uname -n,
# and the login is not root. ha enable and a failover must work.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

replace_root_login() { # HOST
	must on "$1" useradd --create-home --password '*' admin
	must on "$1" mv /root/.ssh /home/admin
	must on "$1" chown -R admin /home/admin
	must on "$1" tee /etc/sudoers.d/admin <<<'admin ALL=(ALL) NOPASSWD: ALL'
}

login='admin'
uname_prefix=srv-
boot Xen1.example.net xen10.example.net
for host in "${hosts[@]}"; do
	replace_root_login "$host"
done
vm web Xen1.example.net
enable_ha
wait_slowly 60 on "$peer" su - admin -c 'sudo xendeck ha status' ||
    fail 'sudo xendeck fails on a host'

say 'power cut'
power_off Xen1.example.net
wait_for 300 runs_only web xen10.example.net || fail 'no failover'
finish
