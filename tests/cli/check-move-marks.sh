#!/bin/bash
# A move to the replica hands nothing over unless it has marked both sides. Else a
# failover could take the VM back to the last round.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

mv "$tmp"/{alpha/bin/,}lvcreate
install /dev/fd/0 "$tmp/alpha/bin/lvcreate" <<-END
	#!/bin/sh
	read -r refused 2>/dev/null <"\$FAKE/refused" || exec $tmp/lvcreate "\$@"
	case "\$*" in \$refused) echo 'no room for a snapshot' >&2 && exit 5 ;; esac
	exec $tmp/lvcreate "\$@"
END
move() { deck "$1" c move db --to beta --with-disks --yes; }
stays() {
	[ "$(domains alpha)/$(domains beta)" = 'db -b----,/' ] || unsafe 'db has moved without its marks'
	same /dev/alpha/root "$tmp/was/all/root"
	! compgen -G '/dev/*/xdtmp.*' || fail 'a snapshot is left'
}

scribble /dev/alpha/root 0 64
deck 0 c replicate db --to beta
scribble /dev/alpha/root 32 64
keep_state alpha all
echo '1 99' >"$tmp/alpha/used" # of its metadata, so the copy itself takes no snapshot

for host in beta alpha; do
	round="$host can make no snapshot"
	echo '*' >"$tmp/$host/refused"
	move 1
	says err 'xendeck replica delete db --on beta'
	stays
	[ "$(count alpha 'begin shutdown')" = 0 ] || fail 'db was shut down'
	rm "$tmp/$host/refused"
done

round='only the last marks fail'
echo '*[0-9]Z*' >"$tmp/beta/refused"
move 1
[ "$(count alpha 'begin shutdown')" = 1 ] || fail 'db was not shut down'
stays
rm "$tmp/beta/refused"

round='the way out of a full pool'
echo '*' >"$tmp/alpha/refused"
deck 0 c replica delete db --on beta --yes
move 0
same /dev/beta/root "$tmp/was/all/root"
exit $bad
