#!/bin/bash
# The pause for the snapshots of two disks is reported, and has a limit.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

deck 0 c replicate db --to beta
says out 'paused the VM for [0-9.]+ s, and sent'
deck 0 c backup create db
says out 'paused db for [0-9.]+ s'
before=$(echo /dev/{alpha,beta}/*)

mv "$tmp"/{alpha/bin/,}lvcreate
install /dev/fd/0 "$tmp/alpha/bin/lvcreate" <<END
#!/bin/sh
while grep -q -e --p $tmp/alpha/doms/*; do sleep 0.05; done
exec $tmp/lvcreate "\$@"
END
configure 'replicas = ( { match = "db"; to = [ "beta" ]; every = "1 h"; } );'
sed -i 's/storage = {/& max_pause = "1 s";/' "$tmp/c.conf"
for command in replicate 'backup create'; do
	# shellcheck disable=SC2086 # its words
	deck 1 c $command db
	says err 'took over 1 s.*raise max_pause'
	[ "$(domains alpha)" = 'db -b----,' ] || fail "alpha has $(domains alpha)"
	[ "$(echo /dev/{alpha,beta}/*)" = "$before" ] || fail 'the snapshots have changed'
done
deck 6 c alarms
says out 'replica.*raise max_pause'
exit $bad
