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
