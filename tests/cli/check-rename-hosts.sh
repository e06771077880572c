#!/bin/bash
# rename reaches every host's definition, also that of a host which is away.
# tier: all
export LOGINS=real # a key is refused
uuids=yes
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

for h in alpha beta; do world $h; done
for vm in plain web idle; do guest alpha $vm; done
sed -i /uuid/d "$tmp/alpha/etc/plain.cfg"
runs alpha web
cp "$tmp"/alpha/etc/* "$tmp/beta/etc"
serve alpha beta
echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha beta) ); } );" >"$tmp/c.conf"

round='without a UUID'
deck 0 c start plain --on alpha
deck 0 c shutdown plain --yes
deck 0 c rename plain simple
silent err
for h in alpha beta; do says $h/etc/plain.cfg '^name = "simple"'; done
deck 0 c history simple
in_order 'start plain' 'rename plain to simple'
deck 0 c rename idle plain
deck 0 c rename plain spare
deck 0 c history spare
in_order 'rename idle to plain' 'rename plain to spare'
lacks out 'start plain|simple'

round='beta is away'
mv "$tmp/beta/key" "$tmp/key"
ssh-keygen -q -t ed25519 -N '' -f "$tmp/beta/key" <<<y >/dev/null
deck 5 c rename spare idle
says err 'cannot verify whether spare is running'
deck 0 c rename web www
says err 'warning: beta is unreachable'
mv "$tmp/key" "$tmp/beta/key"
rm "$tmp/beta/key.pub"
deck 0 c shutdown www --yes
deck 0 c start www --on beta
says beta/etc/web.cfg '^name = "www"'
says beta/etc/web.cfg '^xendeck_backups = "web"'
exit $bad
