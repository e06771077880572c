#!/bin/bash
# A stopped VM that its own host cannot start goes to a host that can, with all its writes.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

free_mib() { echo "$2" >"$tmp/$1/free-memory"; } # HOST MIB
writes() { scribble "/dev/$1/db-disk" "$2" 4 && cp "/dev/$1/db-disk" "$tmp/written"; } # HOST BLOCK
has_every_write() { same "/dev/$1/db-disk" "$tmp/written"; } # HOST
runs_only_on() { # HOST OTHER
	has_guests "$1" db
	[ -z "$(domains "$2")" ] || unsafe "$2 runs $(domains "$2")"
}
advises() { # COMMAND
	deck 6 c status
	says out "Next: xendeck $1$"
}
guard_until() { # COMMAND...
	begin -c "$tmp/c.conf" guard
	pause=0.5 until_true 100 "$@" || fail "still false: $*"
	kill "$pid"
	ends 0
}
settings() { # REPLICA-SETTINGS [CLUSTER-SETTINGS]
	configure "vms = ( { match = \"db\"; autostart = \"yes\"; } );
	    replicas = ( { match = \"db\"; to = [ \"beta\" ]; every = \"1 h\"; $1 } );"
	sed -i "s/name = \"c\";/& ${2:-}/" "$tmp/c.conf"
	sed -i 's|backup_store =|isos = "/run/own/isos"; &|' "$tmp/c.conf" # for the kernel's copy
}

rm "$tmp/alpha/pool-kb"
mkdir -p "$tmp"/{alpha,beta}/root/sys/class/net/br1/bridge
echo kernel >"$tmp/alpha/root/run/own/vmlinuz"
guest alpha db
printf '%s\n' "disk = [ '/dev/alpha/db-disk,raw,xvda,rw' ]" "vif = [ 'bridge=br1' ]" "kernel = '/run/own/vmlinuz'" \
    >>"$tmp/alpha/etc/db.cfg"
truncate -s 4M /dev/alpha/db-disk
settings ''
deck 0 c replicate db

round='its host lacks the memory'
writes alpha 0
free_mib alpha 60
deck 1 c start db
says err 'beta has capacity \(--on beta\)'
advises 'start db --on beta'
deck 4 c migrate db --to beta --yes
says err 'xendeck start db --on beta'

round='the last round fails'
echo 1000 >"$tmp/cut"
"$build/xendeck" -c "$tmp/c.conf" start db --on beta >"$tmp/out" 2>"$tmp/err" && unsafe 'it has succeeded'
[ "$(count beta 'begin create')" = 0 ] || unsafe 'it was started on old data'
has_every_write alpha
rm "$tmp/cut"

round='the advice works, though the kernel has gone too'
rm "$tmp/alpha/root/run/own/vmlinuz"
advises 'start db --on beta'
deck 0 c start db --on beta
runs_only_on beta alpha
has_every_write beta
has_volumes alpha 'replica.db..db-disk xdrep.TIME.beta..db-disk'

round='a host that cannot start it gets no disks'
stop_all beta
writes beta 8
deck 4 c start db --on alpha
says err 'db needs .* on alpha, which has'
free_mib alpha 4000
mv "$tmp"/alpha/root/sys/class/net/br1 "$tmp"
deck 4 c move db --to alpha --yes
says err 'alpha has no bridge br1'
mv "$tmp/br1" "$tmp"/alpha/root/sys/class/net

round='its host lacks a bridge'
mv "$tmp"/beta/root/sys/class/net/br1 "$tmp"
deck 4 c start db
says err 'alpha can start it \(--on alpha\)'
advises 'start db --on alpha'
deck 0 c move db --yes
runs_only_on alpha beta
has_every_write alpha
mv "$tmp/br1" "$tmp"/beta/root/sys/class/net

round='one that was stopped on purpose stays so'
deck 0 c stop db --yes
writes alpha 16
deck 0 c move db --to beta --yes
has_guests beta ''
has_every_write beta
deck 0 c start db
runs_only_on beta alpha

round='guard moves it after a reboot'
guarded() { # REPLICA-SETTINGS
	settings "$1" 'on_host_down = "auto";'
	sed -i -E "s#name = \"(alpha|beta)\";#& fence = ( { agent = \"$tmp/fence\"; options = [ \"plug=\1\" ]; } );#g" "$tmp/c.conf"
}
printf '#!/bin/sh\necho Status: ON\n' | install /dev/fd/0 "$tmp/fence"
guarded 'max_loss = "2 h";'
deck 0 c replicate db
# shellcheck disable=SC2317 # until_true calls it
has_settled() { has_reports && grep -q 'HA armed' "$tmp/out"; } # a command stores reports too
guard_until has_settled
writes beta 24
stop_all beta
free_mib beta 60
cat /proc/sys/kernel/random/uuid >"$tmp/boot_id"
at beta mount -n --bind "$tmp/boot_id" /proc/sys/kernel/random/boot_id
guard_until grep -q 'beta went down.*db restarted' "$tmp/out"
lacks out 'lost writes|another cluster'
runs_only_on alpha beta
has_every_write alpha

round='guard leaves a VM that it would not fail over'
free_mib beta 4000
echo "pool = 'fast'" >>"$tmp/alpha/etc/db.cfg"
echo fast >"$tmp/beta/cpupools"
deck 0 c replicate db
stop_all alpha
lose_journal # so its autostart rule wants it
writes alpha 32
advises 'start db --on beta'
guarded ''
free_mib alpha 60
guard_until grep -q 'cannot start db: alpha has no CPU pool fast.*no max_loss; run xendeck start db --on beta' "$tmp/out"
lacks out 'has no replica'
has_guests beta ''

round='guard starts nothing after a failed round, and waits'
guarded 'max_loss = "2 h";'
writes alpha 40
echo 1000 >"$tmp/cut"
guard_until grep -q 'cannot start db: .*its move to beta failed' "$tmp/out"
[ -z "$(domains beta)" ] || unsafe 'it was started on old data'
has_every_write alpha
rm "$tmp/cut"
free_mib alpha 4000
deck 0 c delete db --yes
exhaustive || exit 0

round='thick volumes move on request'
configure ''
echo 0 >"$tmp/alpha/pool-kb"
tools_guest alpha web lvm
stop_all alpha
scribble /dev/alpha/web-disk 0 4 && cp /dev/alpha/web-disk "$tmp/written"
deck 1 c start web --on beta
says err 'add --with-disks'
deck 4 c move web --to beta --yes
says err 'add --with-disks'
deck 0 c start web --on beta --with-disks
has_guests beta web
same /dev/beta/web-disk "$tmp/written"

round='shared disks, and a host without the definition'
truncate -s 1M "$tmp/mail.img"
uuids=yes guest alpha mail
echo "disk = [ '$tmp/mail.img,raw,xvda,rw' ]" >>"$tmp/alpha/etc/mail.cfg"
configure 'vms = ( { match = "mail"; autostart = "yes"; } );'
sed -i "s#name = \"c\";#& shared_paths = [ \"$tmp/mail.img\" ];#" "$tmp/c.conf"
free_mib alpha 60
advises 'start mail --on beta'
deck 0 c move mail --to beta --yes
has_guests beta 'mail web'
deck 0 c stop mail --yes
deck 4 c move mail --to alpha --yes
says err 'xendeck start mail --on alpha'
exit "$bad"
