#!/bin/bash
# A VM that xendomains has started at boot still starts then, once, and from its definition.
# tier: all
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

auto=$tmp/alpha/auto etc=$tmp/alpha/etc
boots() { # ON-ALPHA [ON-BETA]
	stop_all alpha
	stop_all beta
	restart alpha beta
	has_guests alpha "$1"
	has_guests beta "${2:-}"
}
tools_guest alpha www /run/own

round='its only file is the entry'
mv "$etc/www.cfg" "$auto"
stop_all alpha
deck 0 c autostart enable www --yes
[ "$auto/www.cfg" -ef "$etc/www.cfg" ] || fail 'the entry is no link'

round='a clone'
deck 0 c clone www twin --keep-identity --no-start --yes
says err 'Nothing starts twin at boot'
grep -q /domains/twin- "$etc/twin.cfg" || fail "its files are in the original's folder"

round='a copy, and an old version'
cp --remove-destination "$etc/www.cfg" "$auto"
cp "$etc/www.cfg" "$auto/www.cfg.~1~"
deck 0 c rename www shop --yes
boots shop

round='the definition is the entry'
cp --remove-destination "$etc/www.cfg" "$auto"
sed "s|$etc|$auto|" "$tmp/c.conf" >"$tmp/auto.conf"
deck 0 auto rename shop web --yes
boots web

round='only the link leads to its folder'
mkdir "$tmp/alpha/configs"
mv "$auto/www.cfg" "$tmp/alpha/configs"
rm "$etc/www.cfg"
ln -s ../configs/www.cfg "$auto/10-www"
stop_all alpha
deck 0 c set web --vcpus 2 --yes
deck 0 c delete web --yes
boots ''
deck 0 c undelete web --yes
boots web

round='the host is empty'
deck 0 c backup create web --mode stop --yes
stop_all alpha
rm "$auto"/* "$tmp"/alpha/configs/* "$tmp"/alpha/root/run/own/domains/www/*
deck 0 c backup restore --all --on alpha --pool alpha --yes
boots web

round='an update saves it, and fails'
mkdir -p "$tmp/root"/{var/log,proc/sys/kernel/random}
echo first >"$tmp/root/proc/sys/kernel/random/boot_id"
sed -i "s|XENDOM_CONFIG=|UPDATE_ROOT=$tmp/root &|" "$tmp/login"
ln -s /bin/false "$bin/reboot"
deck 1 c update alpha --stuck save --run false --yes
has_guests alpha web
deck 1 c update alpha --stuck shutdown --run false --yes
has_guests alpha web
round='an update saves it, and its reboot fails'
deck 1 c update alpha --stuck save --run true --yes
has_guests alpha ''
deck 4 c maintenance alpha off --yes
says err 'xendeck restore web'
deck 0 c maintenance alpha off --lose-unwritten --yes
boots web

round='its network script is gone'
echo "vif = [ 'script=vif-own' ]" >>"$auto/10-www"
deck 4 c reboot web --cold --yes
says err vif-own
deck 1 c update alpha --stuck shutdown --run false --yes
says err vif-own
has_guests alpha web
exit $bad
