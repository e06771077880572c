#!/bin/bash
# A start that may fail holds up no failover and no restore, and each VM that stays down has its way on.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

is_up() { [[ ,$(domains "$1") == *",$2 -b----,"* ]] || fail "$1 runs $(domains "$1")"; } # HOST VM
is_empty() { [ -z "$(domains "$1")" ] || fail "$1 runs $(domains "$1")"; }
burn() {
	rm -rf /dev/{alpha,beta}/* "$tmp"/{alpha,beta}/{etc,doms,copies}/*
	lose_journal
}

# No replica or backup takes a kernel of a package along.
kernel=/usr/lib/xendeck-check/vmlinuz
without alpha
echo "kernel = '$kernel'" >>"$tmp/alpha/etc/db.cfg"
scribble /dev/alpha/root 0 16
guest alpha web
truncate -s 2M /dev/alpha/web
echo "disk = [ '/dev/alpha/web,raw,xvda,rw' ]; cpus = '40-47'" >>"$tmp/alpha/etc/web.cfg"
runs alpha web
deck 0 c protect db web --backup daily --yes
keep_state alpha saved
rm "$tmp/alpha/doms/2" "$tmp/alpha/etc/web.cfg"

round='nothing is promised'
deck 0 c replicate db --to beta --yes
deck 6 c outlook
says out 'beta lacks its kernel'

round='a failover tries'
scribble /dev/alpha/root 16 16
keep_state alpha last
stop_all alpha
deck 0 no-alpha failover alpha --confirm-down alpha --dry-run
says out 'may fail, as beta lacks its kernel'
deck 1 no-alpha failover alpha --confirm-down alpha --yes
is_empty beta
deck 6 no-alpha status
says out 'xendeck edit db'

round='the later writes are still to be had'
deck 0 c replica choose db --on alpha --yes
same /dev/alpha/root "$tmp/was/last/root"

round='a restore of one VM'
burn
deck 1 c backup restore db --on alpha --start --yes
same /dev/alpha/db-xvda "$tmp/was/saved/root"
says err 'xendeck start db'
deck 1 c backup restore web --on alpha --start --yes
says err 'web is restored, but not started: alpha has no CPU 40.*xendeck start web'
[ -e /dev/alpha/web ] || fail 'web has no disk'

round='a definition that xl rejects'
burn
mkdir "$tmp/real" && mv "$tmp/alpha/bin/xl" "$tmp/real"
install /dev/fd/0 "$tmp/alpha/bin/xl" <<END
#!/bin/sh
case \$* in *create*db.cfg*) echo 'Unknown vga "x" specified' >&2 && exit 1 ;; esac
exec $tmp/real/xl "\$@"
END
deck 1 c backup restore db --on alpha --start --yes
says err 'Unknown vga'
same /dev/alpha/db-xvda "$tmp/was/saved/root"
says alpha/etc/db.cfg db-xvda
mv "$tmp/real/xl" "$tmp/alpha/bin"

round='a restore of all'
burn
deck 1 c backup restore --all --on alpha --start --yes
same /dev/alpha/db-xvda "$tmp/was/saved/root"
says err 'web is restored, but not started'
says err 'then run: xendeck start db$'
is_empty alpha
echo $kernel >>"$tmp/alpha/has"
sed -i "s/; cpus.*//" "$tmp/alpha/etc/web.cfg"
deck 0 c start db web --yes
is_up alpha db
is_up alpha web
exit $bad
