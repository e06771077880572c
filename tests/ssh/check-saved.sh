#!/bin/bash
# restore knows the file that a VM was saved to, and its host; and that one which has
# run since must not go on from there.
export LOGINS=real
uuids=yes
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
sshd=

for h in h1 h2; do world $h; done
for vm in web1 web2; do guest h1 $vm; done
cp "$tmp"/h1/etc/* "$tmp/h2/etc"
runs h1 web1
runs h2 web2
serve h1 h2
cat > "$tmp/c.conf" <<X
journal = "$tmp/journal.db"
clusters = ( { name = "c"; hosts = ( $(hosts h1 h2) ); } );
X

deck 2 c restore web1 --yes
says err 'the journal has no save file for web1: name the file'

deck 0 c save web1 --yes
deck 0 c save web2 --yes
[ "$(domains h1)$(domains h2)" = '' ] || fail 'they are not saved'
deck 0 c restore 'web*' --dry-run
says out 'h1: restore .* xl restore -p /var/lib/xen/web1-.*\.save'
says out 'h2: restore .* xl restore -p /var/lib/xen/web2-.*\.save'
deck 4 c restore 'web*' --yes
says err "Risk: .* xl's logs are not readable"
deck 0 c restore 'web*' --stale --yes
[ "$(domains h1)+$(domains h2)" = 'web1 -b----,+web2 -b----,' ] ||
    fail "h1 has $(domains h1) and h2 has $(domains h2)"

deck 4 c restore web1 --yes
says err 'web1 already runs on h1'

# Its disks are not as they were then.
deck 0 c kill web2 --yes
deck 4 c restore web2 --yes
says err 'web2 has run since it was saved to /var/lib/xen/web2-.*\.save on h2'
one_sentence
file=$(sed -n 's/.* saved to \([^ ]*\) on .*/\1/p' "$tmp/err")
deck 4 c restore web2 "$file" --yes
says err 'To accept that risk, add --stale'
[ "$(domains h2)" = '' ] || fail 'it goes on from there'
ask 0 stale -c "$tmp/c.conf" restore web2 "$file"
says out 'not its last known state'
[ "$(domains h2)" = 'web2 -b----,' ] || fail 'it does not go on from there'
exit $bad
