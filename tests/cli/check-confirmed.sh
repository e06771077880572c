#!/bin/bash
# What an operator's confirmation allows after the failover, and what ends it.
export LOGINS=mock
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

beta_has() { [ "$(domains beta)" = "$1" ] || fail "beta runs $(domains beta)"; }
restarts() { # VM ARGS...
	local before
	before=$(count beta "end create $1")
	deck 0 c "${@:2}" --yes
	[ "$(count beta "end create $1")" = $((before + 1)) ] || fail 'it was not started again'
}

ln -sf /bin/false "$tmp/alpha/bin/ping"
sed -i "s|migration = |shared_paths = [ \"$tmp/*.img\" ]; &|" "$tmp/c.conf"
for vm in mail www; do
	truncate -s 1M "$tmp/$vm.img"
	uuids=yes guest alpha $vm
	echo "disk = [ '$tmp/$vm.img,raw,xvda,rw' ]" >>"$tmp/alpha/etc/$vm.cfg"
	cp "$tmp/alpha/etc/$vm.cfg" "$tmp/beta/etc"
	runs alpha $vm
done
guest beta own
truncate -s 1M /dev/beta/own
echo "disk = [ '/dev/beta/own,raw,xvda,rw' ]" >>"$tmp/beta/etc/own.cfg"
runs beta own
deck 0 c replicate db --to beta
store_reports
deck 0 c rename www web --yes # the stored report has the old name

round='a guest that has moved since the report, and was paused on purpose'
at alpha xl destroy mail
at beta 'xl create etc/mail.cfg && xl pause mail'
rm "$tmp/alpha/power"
stop_all alpha
deck 0 c failover alpha --confirm-down alpha --yes
beta_has 'db -b----,mail --p---,own -b----,web -b----,'

round='the survivor'
restarts web reboot web --cold
deck 0 c kill own --yes
restarts own start own
if exhaustive; then
	restarts db backup create db --mode stop
	restarts db backup restore db --stop
	ln -sf /bin/true "$tmp/alpha/bin/ping"
	deck 1 c reboot web --cold --yes
	beta_has 'db -b----,mail --p---,own -b----,web -b----,'
	ln -sf /bin/false "$tmp/alpha/bin/ping"
fi

round='only a report has seen the host again, and then its cable breaks'
deck 0 c kill web --yes
ln "$tmp/power" "$tmp/alpha/power"
at alpha xl create etc/www.cfg
deck 0 c list
rm "$tmp/alpha/power"
deck 4 c start web
exit "$bad"
