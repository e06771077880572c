#!/bin/bash
# Guard changes to a newly installed program, and never to a broken one.
thin_hosts='alpha beta gamma'
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
thin_hosts='alpha beta' configure

mkdir "$tmp"/{local,package}
unpack() { install /dev/fd/0 "$tmp/new" && mv "$tmp/new" "$tmp/$1/xendeck"; } # FOLDER, with input
# shellcheck disable=SC2317 # until_true calls it
has_logged() { [ "$(grep -c "$2" "$tmp/log")" -ge "$1" ]; } # TIMES REGEX
logs() { until_true 120 has_logged "$@" || fail "guard does not log $2: $(cat "$tmp/log")"; }

unpack local <"$build/xendeck"
LD_LIBRARY_PATH=$build PATH=$tmp/local:$tmp/package:$PATH setsid xendeck -c "$tmp/c.conf" guard >"$tmp/log" 2>&1 &
pid=$!
logs 1 'configuration loaded'

name='a package replaces the local copy'
unpack package <"$build/xendeck"
rm "$tmp/local/xendeck"
logs 2 'configuration loaded'
[ "/proc/$pid/exe" -ef "$tmp/package/xendeck" ] || fail 'the old program runs'
exhaustive || exit 0

name='an empty file'
: | unpack package
logs 1 'keeps its program.*package/xendeck fails'
name='half a program'
head -c 2000 "$build/xendeck" | unpack local
logs 1 'keeps its program.*local/xendeck fails'
name='a file that only a shell can run'
echo 'echo fine' | unpack local
logs 1 'cannot be started'

name='steps use the running program'
deck 0 c protect db --replica beta --yes
logs 1 'sent .* to the replica'

name='an upgrade waits for a job, but a new list of hosts does not'
touch "$tmp/alpha/hang.create"
guest alpha web
deck 0 c set web --autostart yes --yes
logs 1 'begin: start'
unpack local <"$build/xendeck"
logs 3 'a new xendeck is installed'
has_logged 4 'configuration loaded' && fail 'guard has not waited'
rm "$tmp/local/xendeck"
sed -i "s|hosts = (|& $(hosts gamma | tr '\n' ' '),|" "$tmp/c.conf"
logs 1 'gamma: connected'
rm "$tmp/alpha/hang.create"
logs 1 'web: runs on alpha'
[ "$(grep -c 'end create web' "$tmp/alpha/acts")" = 1 ] || fail 'web was not started exactly once'
exit $bad
