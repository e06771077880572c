#!/bin/bash
# ha enable and ha disable: refusals, faults, and what they leave on the hosts.
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"
greet

corosync=root/etc/corosync
is_untouched() {
	says "beta/$corosync/corosync.conf" '^debian$'
	lacks c.conf '"hosts"|fence_mock'
	[ -z "$(find "$tmp" -maxdepth 1 -name '*.password')" ] || fail 'a password is left'
}

round=refusals
cp "$tmp/c.conf" "$tmp/first.conf"
deck 4 c ha enable --yes
says err 'alpha has no fence device.*--manual'
ask 0 $'none\nnone' -c "$tmp/c.conf" ha enable --dry-run
says out 'beta has no fence device.*until you confirm'
lacks out 'powers off'
deck 4 c config set cluster.c.ha hosts --yes
echo theirs >"$tmp/beta/$corosync/corosync.conf"
for command in enable disable; do
	deck 4 c ha $command --yes
	says err 'beta belongs to another Corosync cluster'
done
echo debian >"$tmp/beta/$corosync/corosync.conf"
echo '<primitive id="theirs"/>' >"$tmp/beta/root/var/lib/pacemaker/cib/cib.xml"
deck 4 c ha enable --yes
says err 'another Corosync cluster'
rm "$tmp/beta/root/var/lib/pacemaker/cib/cib.xml"
mv "$tmp/beta/root/usr/bin/xendeck" "$tmp/packaged"
printf '#!/bin/sh\nexit 2\n' | install /dev/fd/0 "$tmp/beta/root/usr/bin/xendeck"
deck 4 c ha enable --yes
says err 'beta has an older xendeck package'
mv "$tmp/packaged" "$tmp/beta/root/usr/bin/xendeck"

if exhaustive; then
	round=faults
	touch "$tmp/alpha/idle.apt-get"
	enable_ha 1
	says out 'apt did not install corosync'
	rm "$tmp/alpha/idle.apt-get"
	enable_ha 1 wrong
	says out 'fence device of beta .*login failed'
	is_untouched
	touch "$tmp/beta/fail.systemctl"
	enable_ha 1
	says out 'systemctl is broken'
	is_untouched
	lacks cib.xml primitive
	rm "$tmp/beta/fail.systemctl"
fi

round='the same command finishes it'
sed -i '/ xendeck$/d' "$tmp/beta/packages"
deck 0 c ha hold --force
enable_ha 0
says out 'could not restart elsewhere: db'
says beta/packages genisoimage
same "$build/xendeck" "$tmp/beta/root/usr/local/bin/xendeck"
echo 'installed xendeck' >>"$tmp/beta/packages"
for file in authkey corosync.conf; do same "$tmp"/{alpha,beta}/$corosync/$file; done
says "alpha/$corosync/corosync.conf" 'ring1_addr: 10.0.0.2$'
crm_verify -x "$tmp/cib.xml" || fail 'the CIB is invalid'
[ -z "$(find "$tmp"/*/root/etc/{xendeck/ha,corosync/authkey} -perm /077)" ] || fail 'a secret is not private'
! grep -rq secret- "$tmp"/{cib.xml,c.conf,state} || fail 'a password has leaked'
status_says 'HA on hold'
deck 4 c ha enable --manual --yes
says err 'every host has a fence device'
deck 4 c guard
says err 'Pacemaker runs'
deck 4 c host set gamma --address 192.0.2.3 --yes
says err 'use xendeck host add'
deck 4 c host remove beta --yes
says err 'HA needs two hosts'
deck 4 c --read-only ha resume
deck 4 c cluster set c --on-host-down nothing --yes
says err 'xendeck ha hold'
expect 4 stop db --yes -H root@alpha
says err 'xendeck is read-only'

round='an upgrade that fails on the way to the short consensus'
faults=(beta/stuck.consensus)
! exhaustive || faults+=(alpha/{fail,idle}.{cibadmin,corosync-cfgtool} beta/fail.corosync-cmapctl)
for fault in "${faults[@]}"; do
	sed -i '/consensus:/d; /Only for two/d' "$tmp"/{alpha,beta}/$corosync/corosync.conf
	sed -i 's/name="token" value="[0-9]*/name="token" value="3000/' "$tmp/cib.xml"
	truncate -s 0 "$tmp"/{alpha,beta}/consensus
	touch "$tmp/$fault"
	deck 1 c ha enable --yes
	rm "$tmp/$fault"
	keeps_turns_apart alpha beta
done

round='it undoes what others have done to Pacemaker, and keeps their tuning'
tamper() { CIB_file=$tmp/cib.xml "/usr/sbin/$1" "${@:2}" >/dev/null 2>&1 || fail "$* fails"; }
tamper crm_attribute --name maintenance-mode --update true
tamper crm_attribute --name stonith-enabled --update false
tamper crm_attribute --name pe-input-series-max --update 77
tamper crm_attribute --type nodes --node beta --name standby --update on
tamper cibadmin --modify --allow-create -o configuration --xml-text '<configuration><rsc_defaults><meta_attributes id="d">
    <nvpair id="d-1" name="is-managed" value="false"/></meta_attributes></rsc_defaults></configuration>'
tamper crm_resource -r xd-.guard --meta -p target-role -v Stopped
tamper crm_resource -r xd-.power --ban --node alpha
if exhaustive; then
	# shellcheck disable=SC2016 # the mock expands them
	printf '#!/bin/sh\n[ "$1" = --delete-all ] || exec %s "$@"\n' "$tmp/cibadmin" | install /dev/fd/0 "$tmp/deaf"
	ln -s "$PWD/tests/fixtures/bin/stack" "$tmp/cibadmin"
	ln -sf "$tmp/deaf" "$bin/cibadmin"
	deck 1 c ha enable --yes
	says err 'Pacemaker has kept the setting [^ ]+; see'
	ln -sf "$PWD/tests/fixtures/bin/stack" "$bin/cibadmin"
fi
deck 0 c ha enable --yes
lacks cib.xml 'maintenance-mode|standby|is-managed|target-role|cli-ban|stonith-enabled" value="false'
says cib.xml 'pe-input-series-max'

round='a second run keeps the settings of the hosts, and refills an empty one'
deck 0 c config set cluster.c.restart_limit 7 --yes
deck 0 c config set cluster.c.fence_delay 30s --yes
rm -r "$tmp/beta/root/etc/xendeck"
deck 0 c ha enable --yes
says cib.xml 'name="token" value="60000ms"'
for h in alpha beta; do says "$h/consensus" '^2000$'; done
grep -q 'restart_limit = 7' "$(settings beta)" || fail 'beta lacks the change'
echo 'mouse = false;' >>"$tmp/c.conf"
deck 0 c list
says err 'edits to .* do not reach the hosts'

round='the settings of one host replace those of the other'
echo '# here' >>"$(settings alpha)"
echo '# there' >>"$(settings beta)"
deck 0 c ha sync alpha --yes
grep -q '# here' "$(settings beta)" || fail 'beta has its own settings'

round=disable
touch "$tmp/beta/off"
deck 5 c ha disable --yes
says err 'add --confirm-down beta'
power_on beta
on alpha 0 rule set db --domain-controller yes --yes
touch "$tmp/beta/off"
deck 4 c ha disable --confirm-down beta --yes
says err 'older settings for vms\..*--replace-settings'
power_on beta
deck 4 c ha disable --yes
says err 'older settings for vms\..*--replace-settings'
grep -zo 'vms = ([^)]*);' "$(settings alpha)" | tr '\0' '\n' >>"$tmp/c.conf"
deck 0 c ha disable --yes
[ -z "$(find "$tmp"/*/root -name '*.service' -o -name xendeck-ha.conf -o -name authkey -o -name fence_xendeck)" ] || fail 'files are left'
! grep -q '"hosts"' "$tmp/c.conf" "$(settings beta)" || fail 'HA is still set'
[ "$(domains alpha)" = 'db -b----,' ] || fail 'db has stopped'

round='a host of a former pair leaves'
on beta 4 host remove beta --yes
says err 'on a host that stays'
cp -a "$tmp/c.conf" "$tmp/pair.conf"
cp -a "$(settings beta .)" "$tmp/beta-settings"
deck 0 pair host remove beta --yes
[ ! -e "$(settings beta .)" ] || unsafe 'beta has the passwords'
[ -e "$(settings alpha)" ] || unsafe 'alpha has lost its settings'
exhaustive || exit $bad
cp -a "$tmp/beta-settings" "$tmp/beta/root/etc/xendeck/ha"

deck 4 c ha enable --yes
says err 'changed there.*here again.*--replace-settings'
on alpha 0 maintenance beta on --yes
on beta 0 ha enable --yes
journal_has alpha maintenance || fail 'an older journal has replaced that of alpha'
grep -q '"hosts"' "$(settings alpha)" && grep -q 'restart_limit = 7' "$(settings alpha)" || fail 'alpha has other settings'

round='this machine learns that the hosts run HA again'
deck 6 c status
says out bypass
deck 4 first ha enable --manual --dry-run
says err 'every host has a fence device'
sed -i 's/token: .*/token: 50000/' "$tmp"/{alpha,beta}/$corosync/corosync.conf
deck 0 c ha enable --yes
says cib.xml 'name="token" value="100000ms"'
says c.conf '"hosts"'
grep -q 'restart_limit = 7' "$(settings alpha)" || fail 'alpha has lost its settings'

round='a new gateway'
mkdir -p "$tmp/alpha/root/run"
on alpha 0 ha-node ready
lacks alpha/root/run/xendeck-ready gateway
sed -i 's/192.0.2.254/192.0.2.25/' "$tmp/cib.xml"
on alpha 0 ha-node ready
says alpha/root/run/xendeck-ready 'gateway.warning.*192.0.2.25,.*ha enable'

round='a raised fence_delay'
lacks alpha/root/run/xendeck-ready fence_delay
cp -a "$(settings alpha)" "$tmp/unraised"
sed -i 's/fence_delay = "[^"]*"/fence_delay = "60 s"/' "$(settings alpha)" # above Corosync's token
on alpha 0 ha-node ready
says alpha/root/run/xendeck-ready 'fence_delay.warning.*ha enable'
cp -a "$tmp/unraised" "$(settings alpha)"

round='a configuration that cannot be saved'
deck 0 c ha disable --replace-settings --yes
rm "$tmp"/*.password
mv "$tmp/first.conf" "$tmp/c.conf"
mount --bind -r "$tmp/c.conf" "$tmp/c.conf"
enable_ha 1 secret-beta --replace-settings
umount "$tmp/c.conf"
says out 'password_file'
[ "$(cat "$tmp"/*.password | grep -c secret)" = 2 ] || fail 'the lines to paste name files that are gone'
exit $bad
