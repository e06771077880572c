#!/bin/bash
# An update goes on where it stopped, also without its journal.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/update.sh
. tests/lib/update.sh

cluster alpha beta gamma

touch "$tmp/beta/broken"
update 1
says out 'updated: alpha; failed: beta, .*untouched: gamma.*--if-needed'
rm -r "$tmp/beta/broken" "$tmp/state"
update 0 --dry-run
says err 'unfinished on beta, gamma'
deck 2 c update --if-needed --dry-run
says err 'used --run'
update 0 --if-needed
for h in alpha beta gamma; do ran $h reboot 1; done
update 0 --if-needed
says err 'No host needs a reboot'

# It stops after the reboot, which is not repeated.
guest alpha web
runs alpha web
cp "$tmp/alpha/etc/web.cfg" "$tmp/beta/etc"
echo 'no route to host' >"$tmp/beta/fail.migrate"
update 1 alpha
says err 'could not .*no route to host'
ran alpha reboot 2
has beta 'web -b----,'
rm "$tmp/beta/fail.migrate"
deck 0 c update --if-needed --run 'echo another command' --dry-run
says out 'alpha: reboot'
update 0 --if-needed
ran alpha reboot 2
has alpha 'web -b----,'
[ -z "$(find "$tmp/root/var/lib" -type f)" ] || fail 'a mark is left'
exit $bad
