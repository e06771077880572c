# shellcheck shell=bash disable=SC2034,SC2154
# For the checks of create and backup: one fake dom0, with two
# pools of real files. All tools but Xen's are the real ones.
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
PATH=$PATH:/usr/sbin:/sbin

world alpha
# This machine's own volume groups and network are none of the test's business.
for tool in vgs lvs; do ln -s /bin/true "$tmp/alpha/bin/$tool"; done
ln -s /bin/false "$tmp/alpha/bin/ping"
# The host's borg keeps its cache here too.
printf '#!/bin/sh\nBORG_BASE_DIR=%s/alpha/borg exec %s "$@"\n' "$tmp" "$(command -v borg)" >"$tmp/alpha/bin/borg"
chmod +x "$tmp/alpha/bin/borg"
serve alpha
mkdir "$tmp/raw" "$tmp/qcow"

configure() { # MORE-SETTINGS
	echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha) ); } );
	    pools = ( { name = \"raw\"; type = \"dir\"; location = \"$tmp/raw\"; },
	        { name = \"qcow\"; type = \"qcow2\"; location = \"$tmp/qcow\"; } ); $1" >"$tmp/c.conf"
}
configure ''

pool_has() { # POOL NAMES
	[ "$(cd "$tmp/$1" && echo * | sed -E 's/[0-9]{8}T[0-9]{6}Z/TIME/g')" = "$2" ] || fail "$1 has $(ls "$tmp/$1")"
}
