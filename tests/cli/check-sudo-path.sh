#!/bin/bash
# Xen is in /usr/local/sbin, as after a build from source, and sudo does not search
# there, as in Debian after 13. The entry names no user, as when ~/.ssh/config does.
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
isolate "$0" "$@"
export LOGINS=mock
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/dom0.sh
program() { printf '#!/bin/sh\n%s\n' "$2" | install /dev/stdin "$1"; } # FILE COMMANDS

world alpha
guest alpha web
mount -t tmpfs none /usr/local/sbin
mount -t tmpfs none /run # root keeps the records of its commands there
mv "$tmp"/alpha/bin/x* /usr/local/sbin
rm "$tmp"/alpha/bin/{sudo,id}
program "$tmp/alpha/bin/id" 'echo "${AS_USER:-1000}"'
# The file "rule" has the programs that sudo allows, as a pattern.
program "$tmp/alpha/bin/sudo" 'shift
PATH=$FAKE/bin:/usr/bin:/bin
[ "$1" != -l ] || { echo "$2" | grep -qxf "$FAKE/rule"; exit; }
command -v "$1" >/dev/null || { echo "sudo: $1: command not found" >&2; exit 1; }
echo "$1" | grep -qxf "$FAKE/rule" || { echo "sudo: a password is required" >&2; exit 1; }
AS_USER=0 exec "$@"'
PATH=$tmp/alpha/bin:$(tr : '\n' <<<"$PATH" | grep -v /usr/local | paste -sd:) serve alpha
export PATH=$tmp/mock:$PATH
echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha) ); } );
    pools = ( { name = \"raw\"; type = \"dir\"; location = \"$tmp/alpha/etc\"; } );" |
    sed 's/user = "[^"]*"; sudo = "no";//' >"$tmp/c.conf"

for round in '.*' '/usr/local/sbin/x.*'; do
	echo "$round" >"$tmp/alpha/rule"
	deck 0 c start web --yes
	[ "$(domains alpha)" = 'web -b----,' ] || fail 'web does not run'
	deck 0 c shutdown web --hard --timeout 30s --yes
	[ -z "$(domains alpha)" ] || fail 'web still runs'
done

round='the agent, under a rule for it alone'
echo /usr/local/sbin/xendeck-agent >"$tmp/alpha/rule"
program /usr/local/sbin/xendeck-agent 'echo "the agent ran as $(id -u)" >&2; exit 9'
sed 's/observer = "shell"/observer = "agent"/' "$tmp/c.conf" >"$tmp/agent.conf"
deck 5 agent list
says err 'the agent ran as 0'

round='a step that needs xl'
echo '.*' >"$tmp/alpha/rule"
deck 0 c start web --yes
deck 0 c shutdown web --yes
mkdir -p "$tmp/alpha/root/var/log"
program "$tmp/alpha/bin/reboot" 'echo "this mock does not reboot" >&2; exit 1'
deck 1 c update alpha --run 'xl info && exit 42' --yes
says err 'exited with 42'
