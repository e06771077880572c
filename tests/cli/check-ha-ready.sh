#!/bin/bash
# What a pair needs before it matters: the right BMCs, names without DNS, logins and
# clocks. And another machine finds its guard.
# tier: all
# shellcheck disable=SC2016
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

mock() { printf '#!/bin/sh\n%s\n' "$2" | install /dev/fd/0 "$bin/$1"; } # NAME SCRIPT
set_uuid() { install -D /dev/fd/0 "$tmp/$1/root/sys/class/dmi/id/product_uuid" <<<"$2"; }
names=alpha/root/etc/hosts report=alpha/root/run/xendeck-ready
mkdir -p "$tmp/alpha/root/run"
echo '192.0.2.1 alpha # not beta' | tee "$tmp/own-names" >"$tmp/$names"

round='names outlast DNS, and only ha enable changes them'
trust_devices
enable_ha 0
says out 'fence device of beta is unverified'
says $names '^192.0.2.9 beta # xendeck'
lacks $names '9 alpha'
mock getent '[ "$1" = -s ] && echo 192.0.2.8 STREAM $4.example.org'
on alpha 0 ha-node ready
lacks $names 192.0.2.8
says $report 'address of beta.warning.*ha enable'
on alpha 0 ha-node prepare
lacks $names 192.0.2.9
mock getent 'exit 2'
on alpha 0 ha-node prepare
says $names '^192.0.2.8 beta.example.org beta '
on alpha 0 ha-node ready
lacks $report warning
says $report 'fence device of beta.unknown unverified'
ln -sf "$PWD/tests/fixtures/bin/stack" "$bin/getent"

round='a slow device'
wrap_device '[[ $input != *ip=beta* ]] || sleep 7'
deck 0 c ha enable --yes
says out 'beta: fence_mock took [0-9]+ s.*device of beta is unverified'
wrap_device :

round='a cut alone verifies nothing'
touch "$tmp/beta/off"
on alpha 0 ha-node agent beta 0s '' ''
power_on beta
on alpha 0 ha-node ready
says $report unverified

round='the key of a host that was removed while this one was down'
keys=alpha/root/root/.ssh/authorized_keys
mkdir -p "$tmp/${keys%/*}"
printf 'ssh-ed25519 AAAA %s\n' admin xendeck-peer={beta,gamma} >>"$tmp/$keys"
on alpha 0 ha-node ready
says $report 'key of gamma.warning.*ha enable'
deck 0 c ha enable --yes
lacks $keys gamma
says $keys admin
says $keys beta
on alpha 0 ha-node ready
lacks $report 'key of'
mock awk 'case $* in *authorized_keys) echo unreadable >&2 && exit 2 ;; esac; exec /usr/bin/awk "$@"'
on alpha 0 ha-node ready
says $report 'key of a removed host.unknown .*unreadable'
rm "$bin/awk"

round='clocks and logins'
mock date 'exec /bin/date -d "2 hours" "$@"'
on alpha 0 ha-node ready
says $report 'clock of beta.warning 7... s ahead'
mock ssh "echo 'No route to host' >&2; exit 255"
on alpha 0 ha-node ready
says $report 'clock of beta'
ln -sf "$tmp/bin/ssh" "$bin/ssh"
mock date 'TZ=XXX-14 exec /bin/date "$@"'
on alpha 0 ha-node ready
says $report 'time zone of beta.warning UTC.1400'
lacks $report 'clock of beta'
rm "$bin/date"
on alpha 0 ha-node ready
lacks $report warning
for complaint in 'Permission denied (publickey).' 'Host key verification failed.' 'No route to host'; do
	mock ssh "echo '$complaint' >&2; exit 255"
	on alpha 0 ha-node ready
	says $report 'login to beta.*ha enable' # it stays while beta is away
done
ln -sf "$tmp/bin/ssh" "$bin/ssh"
on alpha 0 ha-node ready
lacks $report warning
mock ssh "echo 'No route to host' >&2; exit 255"
on alpha 0 ha-node ready
lacks $report warning
ln -sf "$tmp/bin/ssh" "$bin/ssh"

round='versions'
on alpha 0 ha-node ready
on alpha 6 ha status
lacks out 'has xendeck'
sed -i '1a [ "$1" != --version ] || exec echo xendeck 0.1.0' "$bin/xendeck"
on alpha 0 ha-node ready
on alpha 6 ha status
says out 'beta has xendeck 0.1.0, but alpha has'
on alpha 6 ha status --json
says out '"other_versions": . "beta": "0.1.0" ., "hosts"'
sed -i 2d "$bin/xendeck"
mock ssh "echo 'No route to host' >&2; exit 255"
on alpha 0 ha-node ready
says $report '^other-version.beta.xendeck 0.1.0$' # it will return with that version
ln -sf "$tmp/bin/ssh" "$bin/ssh"
on alpha 0 ha-node ready
lacks $report other-version

round='whose BMC it is'
ours=00112233-4455-6677-8899-aabbccddeeff other=10112233-4455-6677-8899-aabbccddeeff
sed -i 's/fence_mock/fence_ipmilan/' "$(settings alpha)"
mock ipmitool 'echo " 33 22 11 00 55 44 77 66 88 99 aa bb cc dd ee ff"'
while read -r of_alpha of_beta code stream text; do
	set_uuid alpha "$of_alpha"
	set_uuid beta "$of_beta"
	on alpha "$code" ha-node prepare
	says "$stream" "$text"
done <<END
$ours $ours 0 out unverified
$other none 0 out unverified
$other $ours 0 out belongs to its host
$ours $other 1 err device of beta is the BMC of alpha
END
mock ipmitool 'exit 1'
on alpha 1 ha-node prepare
says err 'when it last answered'

round='a device that comes later, with the address that alpha reads from its own BMC'
for h in alpha beta; do install -D /dev/null "$tmp/$h/root/dev/ipmi0"; done
mock ipmitool '[ "$1" = lan ] && printf "%-24s: %s\n" "IP Address Source" "Static Address" "IP Address" 192.0.2.9'
sed -i 's/fence_ipmilan/fence_mock/' "$(settings alpha)"
on alpha 0 ha-node ready
says $report unverified
rm "$tmp/beta/root/dev/ipmi0"
on alpha 0 ha-node ready
says $report 'fence device of beta.critical .*BMC of another host'
on alpha 1 ha-node agent beta 0s '' ''
says err 'that of another host'
mv "$tmp"/{alpha,beta}/root/dev/ipmi0
on alpha 0 ha-node prepare
says out 'belongs to its host.*run xendeck fence verify beta'
on alpha 0 ha-node ready
says $report 'device of beta.ok identified, but has not switched'
on alpha 6 ha status
says out 'device of beta is identified, but has not switched'
deck 0 c config unset fence.beta/1 --dry-run
says err 'beta loses its last fence device'

round='-H works through the hosts'
for option in '-H root@alpha,beta' -Hroot@beta,alpha --hosts=root@alpha,beta '--host root@alpha,beta'; do
	# shellcheck disable=SC2086 # one word or two
	expect 0 $option settings
	says out 'fence +beta/1'
done
expect 0 settings -H root@alpha
says err 'exactly its 2 hosts'
lacks out beta
echo other >"$tmp/key.other"
mount --bind "$tmp/key.other" "$tmp/beta/root/etc/corosync/authkey"
expect 0 settings -H root@alpha,beta
umount "$tmp/beta/root/etc/corosync/authkey"
says err 'alpha is in an HA cluster without beta'

round=disable
deck 0 c ha disable --yes
same "$tmp/$names" "$tmp/own-names"
expect 0 settings -H root@alpha,beta
says out 'manual failover'
exit $bad
