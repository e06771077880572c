#!/bin/bash
# What a VM needs beside its own disks is carried along, left out, or a named gap.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
XENDECK_CLOCK+=' reports=0' # a failover is not to know what ran on alpha

# Each host has its own /run/own, and its own health.
mkdir /run/own "$tmp"/{alpha,beta}/own
install /dev/fd/0 "$tmp/alpha/bin/sh" <<'END'
#!/bin/sh
export HEALTH_ROOT=$FAKE/root
exec unshare --mount /bin/sh -c 'mount --bind "$FAKE/own" /run/own && exec /bin/sh "$@"' sh "$@"
END
without alpha
sed -i 's|storage = {|& isos = "/run/own/isos";|' "$tmp"/{c,no-alpha}.conf
echo kernel >"$tmp/kernel"
cp "$tmp/kernel" "$tmp/alpha/own/vmlinuz"
echo 'kernel = "/run/own/vmlinuz"' >>"$tmp/alpha/etc/db.cfg"
cp "$tmp/alpha/etc/db.cfg" "$tmp/db.cfg"
boots_its_kernel() { # HOST VM
	same "$tmp/kernel" "$tmp/$1/$(sed -n 's|^kernel *= *./run/\(.*\).$|\1|p' "$tmp/$1/etc/$2.cfg")"
}
add_disk() { sed "s|xvdb,rw'|&, '$1'|" "$tmp/db.cfg" >"$tmp/alpha/etc/db.cfg"; }

deck 0 c protect db --backup daily --yes
deck 0 c backup restore db --as db2 --on beta --yes
boots_its_kernel beta db2

# A start that cannot work keeps no data from coming back.
sed -i 's/^memory.*/memory = 999999/' "$tmp/alpha/etc/db.cfg"
deck 0 c backup create db
deck 1 c backup restore db --as huge --on beta --start --yes
says err 'huge is restored, but not started: beta is too full.*xendeck start huge'
boots_its_kernel beta huge
cp "$tmp/db.cfg" "$tmp/alpha/etc"
exhaustive || exit 0
deck 0 c backup create db

# A host's own file is not the backup's, and a restore over the VM brings a lost one.
echo other >"$tmp/alpha/own/vmlinuz"
deck 0 c backup restore db --as db3 --on alpha --yes
boots_its_kernel alpha db3
rm -r "$tmp"/alpha/{own/*,etc/db3.cfg} /dev/alpha/db3-*
deck 0 c backup restore db --stop --yes
boots_its_kernel alpha db
deck 0 c purge --all --yes
cp "$tmp/kernel" "$tmp/alpha/own/vmlinuz"
cp "$tmp/db.cfg" "$tmp/alpha/etc"
stop_all beta
rm -r "$tmp"/beta/{etc,own}/* /dev/beta/*

deck 6 c doctor
says out 'protect db --replica auto'
says out 'xendeck fence add alpha'
says out 'Replicate local disks'
lacks out 'with-disks|root is missing'

# A host's own file stays, and is used only if it is the same. When it goes, the next round closes the gap.
echo other >"$tmp/beta/own/vmlinuz"
deck 0 c protect db --replica beta --yes
says beta/own/vmlinuz other
grep -q 'def.kernel.*/isos/boot/' "$tmp"/beta/copies/*.public || fail 'the replica boots another kernel'
cp "$tmp/kernel" "$tmp/beta/own/vmlinuz"
deck 0 c replicate db
deck 0 c outlook
rm "$tmp/beta/own/vmlinuz"
deck 6 c outlook
says out 'beta lacks its kernel /run/own/vmlinuz'
deck 0 c protection
says out 'beta lacks its kernel.*xendeck replicate db --to beta'
deck 0 c replicate db --to beta
deck 0 c set db --description 'keeps the copy' --yes
deck 0 c outlook

# A round keeps the last good definition.
echo 'vcpus 2' >>"$tmp/alpha/etc/db.cfg"
deck 0 c replicate db
! grep -q 'vcpus 2' "$tmp"/beta/copies/* || fail 'the typo has reached the replica'
deck 0 c outlook
deck 0 c protection
says out 'would not start again: xl on alpha rejects its definition: line'
sed -i '/^vcpus 2/d' "$tmp/alpha/etc/db.cfg"

mv /dev/beta/replica.db..data "$tmp"
deck 6 c outlook
says out 'replica.db..data is missing'
mv "$tmp/replica.db..data" /dev/beta

mkdir -p "$tmp/beta/root/sys/module/dm_thin_pool"
mv "$tmp/alpha/bin/dmsetup" "$tmp"
install /dev/fd/0 "$tmp/alpha/bin/dmsetup" <<'END'
#!/bin/sh
echo 'beta-pool-tpool: 0 8192 thin-pool 1 10/100 64/64 - out_of_data_space discard_passdown queue_if_no_space - 1024'
END
deck 6 c outlook
says out 'pool of its replica on beta is full'
mv "$tmp/dmsetup" "$tmp/alpha/bin"
rm -r "$tmp/beta/root/sys/module"

# The kernel is back, but the newest backup has missed it.
mv "$tmp/alpha/own/vmlinuz" "$tmp/away"
deck 0 c backup create db
mv "$tmp/away" "$tmp/alpha/own/vmlinuz"
deck 0 c protection
says out 'its last backup lacks the kernel'

echo data >"$tmp/alpha/own/extra"
add_disk /run/own/extra,raw,xvdc,ro
deck 0 c backup create db
says out 'partial backup.*lacks the read-only disk /run/own/extra'
deck 0 c replicate db
deck 0 c protection
says out 'beta lacks its read-only disk /run/own/extra'
says out 'extra is in no backup.*protect db --exclude xvdc'
deck 0 c protect db --exclude xvdc --yes
deck 0 c protection
lacks out 'in no backup'

# The replica keeps its kernel when alpha loses it. web has no local disk.
add_disk /run/own/extra,raw,xvdc,cdrom
rm "$tmp/alpha/own/vmlinuz"
guest alpha web
cp "$tmp"/alpha/own/extra{,.iso} # beta has not been asked about this one
echo "disk = [ '/run/own/extra.iso,raw,xvdc,cdrom' ]" >>"$tmp/alpha/etc/web.cfg"
runs alpha web
deck 6 c outlook
says out 'xendeck def copy web --from alpha --to beta'
deck 0 c def copy web --from alpha --to beta --yes
deck 0 c replicate db
deck 0 c protection
says out 'alpha lacks its kernel'
stop_all alpha
deck 1 no-alpha failover alpha --confirm-down alpha --dry-run
says err 'unknown whether web ran on alpha'
says out 'leaves out the missing CD'
deck 1 no-alpha failover alpha --confirm-down alpha --yes
boots_its_kernel beta db
lacks beta/etc/db.cfg extra
deck 0 no-alpha start web --confirm-down web --yes
lacks beta/etc/web.cfg extra

# All is lost but the store.
rm -rf /dev/{alpha,beta}/* "$tmp"/{alpha,beta}/{etc,doms,own,copies}/*
lose_journal
deck 0 c backup restore --all --start --dry-run
cat "$tmp"/{out,err} >"$tmp/told"
says told 'lacks the read-only disk.*--without-missing'
deck 0 c backup restore --all --start --without-missing --yes
lacks alpha/etc/db.cfg extra
boots_its_kernel alpha db

deck 0 c backup verify db
borg delete --glob-archives '*.kernel' "$tmp/store/c/db"
deck 1 c backup verify db
exit $bad
