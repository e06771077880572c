#!/bin/bash
# Smart plugs in fence add and ha enable, and agents that cut no power.
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"
# shellcheck source=tests/lib/plug.sh
. tests/lib/plug.sh
# shellcheck disable=SC2317 # the exit trap calls it
at_end() {
	stop_plugs
	unserve
	for h in $thin_hosts; do power_off "$h"; done
}

secret='s3cr3t "\&%+'
start_plug a shelly
start_plug b1 tasmota
start_plug b2 shelly
echo "$secret" | tee "$tmp/b1/password" >"$tmp/a/password"
cp "$tmp/c.conf" "$tmp/bare.conf"
is_unchanged() { cmp -s "$tmp/c.conf" "$tmp/bare.conf"; }
add_plug() { deck "$1" c fence add alpha --agent plug --ip "$(address_of a)" --password --yes <<<"$secret"; } # CODE

round='an agent that cuts no power'
for agent in scsi ifmib mpath; do printf '#!/bin/sh\necho Status: ON\n' | install /dev/fd/0 "$tmp/prefix/sbin/fence_$agent"; done
deck 4 c fence add alpha --agent "$tmp/prefix/sbin/fence_scsi" --yes
says err 'fence_scsi cuts no power'
ask 4 fence_ifmib -c "$tmp/c.conf" ha enable --yes
says out 'fence_ifmib cuts no power'
is_unchanged || unsafe 'it was saved'

round='fence add'
deck 2 c fence add alpha --agent plug --yes
echo '{"switch": {"auto_on": true}}' >"$tmp/a/settings"
add_plug 1
grep -q auto_on "$tmp"/{out,err} || fail 'the setting is not named'
is_unchanged || unsafe 'it was saved'
rm "$tmp/a/settings"
add_plug 0
says c.conf 'agent = "fence_plug"'
says c.conf "mac=$(mac_of a)"

round='another plug at that address'
echo 0123456789AB >"$tmp/a/mac"
deck 1 c fence alpha off --unverified --yes
[ ! -e "$tmp/a/off-0" ] || unsafe 'it was cut'
cat "$tmp"/{out,err} >"$tmp/said"
says said 'another plug.*--option mac=0123456789AB.*fence verify HOST'
add_plug 1
deck 0 c fence add alpha --agent plug --ip "$(address_of a)" --option mac=0123456789AB --yes
says c.conf mac=0123456789AB

round='ha enable, with two power supplies'
# The hosts have only the agent that ha enable installs.
# shellcheck disable=SC2016
printf '#!/bin/sh\nexec "$UPDATE_ROOT/usr/local/sbin/fence_plug"\n' | install /dev/fd/0 "$bin/fence_plug"
enable_plugs() { ask "$1" "$(printf '%s\n' plug "$(address_of b1) $(address_of b2)" "$secret" '' '')"$'\n' -c "$tmp/c.conf" ha enable --yes; } # CODE
echo '{"PowerOnState": 1}' >"$tmp/b1/settings"
enable_plugs 1
says out 'enter PowerOnState 3'
lacks cib.xml fence_xendeck
rm "$tmp/b1/settings"
enable_plugs 0
says out 'Without a password, any machine'
says out 'device of beta is unverified'
for plug in a b1 b2; do grep -q "mac=$(mac_of $plug)" "$(settings alpha)" || unsafe "$plug is not pinned"; done
[ "$(grep -o fence_plug "$(settings alpha)" | wc -l)" = 3 ] || fail 'a plug is missing'
! grep -rqs s3cr3t "$tmp"/{c.conf,cib.xml,state,*/state,*/acts} || fail 'the password has leaked'
exhaustive || exit $bad

round='a saved agent that cuts no power'
sed 's|name = "alpha";|& fence = ( { agent = "fence_mpath"; } );|' "$tmp/bare.conf" >"$tmp/old.conf"
"$build/xendeck" -c "$tmp/old.conf" doctor >"$tmp/out" 2>"$tmp/err" || :
says out 'fence_mpath cuts no power'
"$build/xendeck" -c "$tmp/old.conf" status >"$tmp/out" 2>"$tmp/err" || :
says out '^hint .*cuts no power'

round='the short names of agents'
deck 0 bare fence add alpha --agent ipmi --ip "$(address_of a)" --dry-run
says err 'agent = "fence_ipmilan"'
says err 'lanplus=1'
exit $bad
