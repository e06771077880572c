#!/bin/bash
# The mock xl gives the answers of real Xen, and its reboot shows a paused domain.
export LOGINS=mock
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

world alpha
world beta
ln -s "$tmp/beta" "$tmp/alpha/peers"
mkdir -p "$tmp/alpha/root/var/log/xen"
touch "$tmp"/{disk1,disk2,kernel,ramdisk}
echo 0 | tee "$tmp"/{alpha,beta}/slow.stop >/dev/null
export FAKE=$tmp/alpha PATH=$tmp/alpha/bin:$PATH
log=$FAKE/root/var/log/xen/xl-web.log

LOGS=${log%/*} ON_PEER="env FAKE=$tmp/beta" IS_BOOTED=true \
    tests/xl/contract.sh "$tmp" "$tmp"/{disk1,disk2,kernel,ramdisk} beta || fail 'the mock breaks the contract'

round='a reboot that is held, and then fails'
# shellcheck disable=SC2317 # until_true calls it
shows() { [ "$(domains alpha)" = "$1" ]; }
guest alpha web
xl create -q "$FAKE/etc/web.cfg"
touch "$FAKE/hang.build"
xl reboot web
until_true 60 shows 'web --p---,' || fail 'no paused domain'
echo 'Invalid kernel' >"$FAKE/fail.build"
rm "$FAKE"/hang.build
until_true 60 grep -q 'fail restart web' "$FAKE/acts" || fail 'the reboot does not fail'
shows '' || fail 'a domain is left'
grep -q 'Invalid kernel' "$log" || fail 'the log lacks the reason'
