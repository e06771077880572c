#!/bin/bash
# A running cluster upgrades from 0.5.0 only. Both ha enable and the package refuse
# an older one before they change anything.
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

root=$tmp/beta/root
files() { find "$tmp"/*/root/{etc,usr} "$tmp"/*/packages "$tmp/cib.xml" -type f -printf '%p %i %T@\n' | sort; }
package() { # EXIT-CODE
	local status=0
	ssh -n beta DPKG_ROOT="$root" sh "$source_top/share/debian/xendeck.preinst" upgrade 2>"$tmp/err" || status=$?
	[ $status = "$1" ] || fail "preinst exits with $status"
}
is_refused() {
	local before
	before=$(files)
	deck 4 c ha enable --yes
	says err 'HA on (alpha|beta) is older than xendeck 0.5.0. First install 0.5.0'
	[ "$(files)" = "$before" ] || fail 'it has changed the hosts'
	package 1
	says err 'First install 0.5.0'
}
has_version() { sed -i "1a [ \"\$1\" != --version ] || exec echo xendeck $1" "$bin/xendeck"; }

round='a host without HA'
has_version 0.4.0
package 0
sed -i 2d "$bin/xendeck"
enable_ha 0

round='the program of 0.4.0'
has_version 0.4.0
is_refused
sed -i 2d "$bin/xendeck"

round='a newer program in the set-up of 0.2.0'
echo 3 >"$(settings beta .revision)"
is_refused

round='a newer program under the fence agent of 0.1.0'
rm "$(settings beta .revision)"
mv "$root/usr/sbin/fence_xendeck" "$tmp"
# shellcheck disable=SC2016 # the agent's own variable
echo 'exec xendeck ha-node fence "$plug"' >"$root/usr/sbin/fence_xendeck"
is_refused
mv "$tmp/fence_xendeck" "$root/usr/sbin"

round='0.5.0, whose last ha enable was interrupted'
has_version 0.5.0
package 0
deck 0 c ha enable --yes
[ -s "$(settings beta .revision)" ] || fail 'the set-up is incomplete'

round='the guard of 0.5.0 changes only to a program that answers this'
on alpha 0 config check
says out .
exit $bad
