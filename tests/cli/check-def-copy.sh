#!/bin/bash
# def copy replaces one host's definition with another's.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/pair.sh
. tests/lib/pair.sh

everywhere web
echo 'cpu_weight = 512' >>"$tmp/alpha/etc/web.cfg"
deck 0 c def copy web --from alpha --to beta --yes
says beta/etc/web.cfg '^cpu_weight = 512$'
cmp "$tmp"/{alpha,beta}/etc/web.cfg || fail 'the definitions differ'

round='a password that an agent has masked'
printf '%s\n' '# vncpasswd=***' 'vcpus = 2' >>"$tmp/alpha/etc/web.cfg"
deck 0 c def copy web --from alpha --to beta --yes
for masked in 'vncpasswd = "***"' "vfb = [ 'vnc=1,vncpasswd=***' ]"; do
	{ cat "$tmp/beta/etc/web.cfg" && echo "$masked"; } >"$tmp/alpha/etc/web.cfg"
	deck 4 c def copy web --from alpha --to beta --yes
	says err 'masked password'
done
