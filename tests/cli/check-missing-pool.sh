#!/bin/bash
# A host has booted without its pool, and a third one is down: the advice of status works.
thin_hosts='alpha beta gamma'
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

echo "XENDOMAINS_AUTO=$tmp/alpha/auto" >"$tmp/alpha/xendomains"
unserve
# shellcheck disable=SC2086 # a list
LOGINS=mock serve_env="HEALTH_ROOT=/nonexistent XENDOM_CONFIG=\$1/xendomains" serve $thin_hosts
configure ''
without gamma

for vm in idle web; do
	guest alpha $vm
	echo "disk = [ '/dev/alpha/$vm,raw,xvda,rw' ]" >>"$tmp/alpha/etc/$vm.cfg"
	truncate -s 1M /dev/alpha/$vm
done
mkdir "$tmp/alpha/auto"
ln -s "$tmp"/alpha/etc/{db,idle,web}.cfg "$tmp/alpha/auto"
runs alpha idle
deck 0 c shutdown idle --yes
for vm in db idle web; do deck 0 c replicate $vm --to beta --second-copy; done

stop_all alpha
touch "$tmp/alpha/pool-missing"
mv /dev/alpha /dev/missing
deck 6 c status
says out 'replica choose db --on beta --start --all'
deck 0 no-gamma replica choose db --on beta --start --all --confirm-down gamma --yes
for vm in db web; do domains beta | grep -qw $vm || fail "$vm is down"; done
[ ! -e "$tmp/beta/etc/idle.cfg" ] || unsafe 'a VM that was shut down has lost its writes'
exit "$bad"
