#!/bin/bash
# A Shelly that demands HTTPS is pinned by its key, and a device with another key gets no order.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/dom0.sh
. tests/lib/plug.sh
# shellcheck disable=SC2317 # the exit trap calls it
at_end() {
	stop_plugs
	unserve
}
world alpha
serve alpha
echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha) ); } );" >"$tmp/c.conf"
start_plug a shelly
echo secret >"$tmp/a/password"
new_key() {
	openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shelly \
	    -keyout "$tmp/key" -out "$tmp/cert" 2>/dev/null
	cat "$tmp"/{cert,key} >"$tmp/a/certificate"
	key=$(openssl pkey -in "$tmp/key" -pubout -outform der | openssl dgst -sha256 -binary | base64)
}
agent() { # CODE ACTION [OPTION]
	local got=0
	rm -f "$tmp/a/requests"
	printf '%s\n' "action=$2" "ip=$(address_of a)" "mac=$(mac_of a)" password=secret "${3:-}" |
	    fence_plug >"$tmp/out" 2>&1 || got=$?
	[ $got = "$1" ] || fail "$2 exits with $got"
}
names() { grep -qF "tls_key=$key" "$tmp/$1" || fail "$1 lacks the key"; }

new_key
deck 0 c fence add alpha --agent plug --ip "$(address_of a)" --password --yes <<<secret
says c.conf "\"mac=$(mac_of a)\""
names c.conf
agent 0 off "tls_key=$key"
[ -e "$tmp/a/off-0" ] || unsafe 'the outlet is still on'
[ "$(grep -o ' nonce="[^"]*"' "$tmp/a/requests" | sort -u | wc -l)" = 1 ] || fail 'it takes several nonces'
echo one-use >"$tmp/a/fault"
agent 0 on "tls_key=$key"
rm "$tmp/a/fault"

round='another key, and a plug that was added with plain HTTP'
pinned=$key
new_key
for option in "tls_key=$pinned" ''; do
	agent 1 off "$option"
	names out
	! grep -q /rpc/ "$tmp/a/requests" || unsafe 'a device with an unknown key gets orders'
done
says out 'HTTP status 307'
deck 0 c fence add alpha --agent plug --ip "$(address_of a)" --option "tls_key=$key" --yes
names c.conf
[ "$(grep -o tls_key "$tmp/c.conf" | wc -l)" = 1 ] || fail 'the old key stays'
exit $bad
