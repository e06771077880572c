#!/bin/bash
# A migrated guest runs while Xen still frees its old domain's memory.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

world alpha
world beta
ln -s "$tmp/beta" "$tmp/alpha/peers"
guest alpha db
cp "$tmp/alpha/etc/db.cfg" "$tmp/beta/etc"
runs alpha db
# Meanwhile the domain has no name, and is not yet dying: getdomaininfo() in
# xen/common/domctl.c. Here that lasts until the guest is unpaused.
install /dev/fd/0 "$tmp/alpha/xl.migrate" <<'END'
#!/bin/sh
read -r name kib vcpus _ uuid <doms/1
put() { echo "$2 $kib $vcpus $3 $uuid" >"$1/doms/.1" && mv "$1/doms/.1" "$1/doms/1" && tell "$1"; }
tell() { [ ! -p "$1/events" ] || echo @releaseDomain 1<>"$1/events"; }
put . "$name--migratedaway" ---ss-
put ../beta "$name" --p---
put . '(null)' --pss-
while [ -d ../beta ] && ! grep -q unpause ../beta/acts; do sleep 0.2; done
rm doms/1
tell .
END
# Mock hosts share the machine's lock of a VM, which the migration holds on alpha.
install /dev/fd/0 "$tmp/alpha/bin/flock" <<END
#!/bin/sh
[ "\${FAKE##*/} \$*" = 'beta -n 9' ] || exec $(command -v flock) "\$@"
END
serve alpha beta
echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha beta) ); } );" >"$tmp/c.conf"

deck 0 c migrate db --to beta --yes
says out 'db has left alpha'
[ "$(domains alpha)$(domains beta)" = 'db -b----,' ] || fail 'it does not run on beta alone'
exit $bad
