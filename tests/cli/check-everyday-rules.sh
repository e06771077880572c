#!/bin/bash
# checks add, and the options of set that are rules.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

cat >"$tmp/c.conf" <<'END'
clusters = ( { name = "c"; hosts = ( { name = "a"; transport = "sim"; }, { name = "b"; transport = "sim"; } ); } );
vms = ( { match = "ns*"; priority = 2; home = "a"; } );
simulator = { hosts = ( { name = "a"; }, { name = "b"; } );
    vms = ( { name = "ns1"; host = "a"; }, { name = "ns2"; host = "a"; }, { name = "web"; host = "a"; } ); };
END
is() { # KEY VALUE
	deck 0 c config get "$1"
	[ "$(<"$tmp/out")" = "$2" ] || fail "not $2"
}
tells() { grep -qE -- "$1" "$tmp"/{out,err} || fail "it lacks: $1"; }

deck 0 c checks add web --tcp 443
deck 0 c check add web --http /health --address 127.0.0.1
deck 1 c checks add web --tcp 443
says err 'config unset check.1'
deck 0 c checks web
in_order 'web +tcp-443' 'web +http'

deck 0 c set web --autostart yes --apart-from ns1,ns2
tells 'No guard runs'
tells 'web and ns2 both run on a.*xendeck rules --broken'
is vm.web.autostart yes
deck 0 c balance --dry-run
says out 'web .* b'
deck 0 c rule set ns1 --home b
tells 'xendeck failback b'
is vm.ns1.priority 2
deck 0 c failback b --dry-run
says out 'ns1 .* b'
exhaustive || exit 0

expect 0 --demo config set vm.created-there.autostart yes --yes
expect 0 --demo set dns1 --apart-from ldap1
tells 'xendeck rules --broken'
expect 0 --demo balance --cluster berlin --dry-run

cp "$tmp/c.conf" "$tmp/before"
for words in '--tcp 0' '--tcp 70000' '--tcp 1 --ping' '--http health' ''; do
	# shellcheck disable=SC2086 # words
	deck 2 c checks add ns1 $words
done
deck 2 c set web --autostart maybe
deck 2 c set web --apart-from web
deck 4 c set web --autostart no
tells 'stays off when its host reboots'
deck 0 c set ns1 --apart-from web
cmp "$tmp/c.conf" "$tmp/before"

deck 0 c set ns2 --home none --memory 512M --yes
says c.conf 'match = "ns2"; inherit = true; home = ""; *\}'
is vm.ns2.home ''
is 'vm.ns*.home' a
deck 0 c set ns1 --apart-from none
lacks c.conf apart-1
is group.apart-2.vms 'web ns2'

round='autostart no does not prevent a failover'
deck 0 c set web --autostart no --yes
deck 0 c plan down a
says out 'start +web'
