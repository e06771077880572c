#!/bin/bash
# ha enable on hosts where this machine's xendeck cannot start: it refuses before
# any change, or installs packages before Corosync and Pacemaker.
# tier: all
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"
need dpkg-deb
# shellcheck source=tests/lib/programs.sh
. tests/lib/programs.sh

# Only a program that comes from this machine meets the broken library.
mkdir "$tmp/lib"
: >"$tmp/lib/$(ldd "$build/xendeck" | awk '$1 ~ /^libconfig\./ { print $1 }')"
sed -i 's/ exec / LD_LIBRARY_PATH=&/' "$bin/xendeck"
unserve
serve_env="HEALTH_ROOT=$tmp/health XENDOM_CONFIG=/nonexistent LD_LIBRARY_PATH=$tmp/lib" serve alpha beta
sed -i "s/^Port .*/Port $port/" "$tmp/ssh_config"
for h in alpha beta; do
	echo 'installed base-files' >"$tmp/$h/packages"
	rm "$tmp/$h/root/usr/bin/xendeck"
done
has_no_stack() { ! grep -q pacemaker "$tmp"/{alpha,beta}/packages || fail 'Pacemaker is installed'; }

round='no host can build'
enable_ha 4
says out "alpha needs another xendeck: this machine's does not run there .*libconfig.*apt sources"
says out 'deps.sh deb && make deb'
says out "[-]-package xendeck_${version}_amd64.deb"
lacks out '[Pp]assword'
has_no_stack

round='the user has built it'
"$tmp/make-package" "$tmp/mine.deb" xendeck "$version" 4.17
deck 0 c ha enable --manual --dry-run --package "$tmp/mine.deb"
in_order 'install mine.deb' 'install Corosync' 'run guard from the package'

round='a build fails'
can_build stack alpha beta
touch "$tmp/alpha/fail.mmdebstrap"
enable_ha 1
says out 'mmdebstrap is broken'
says out 'add --package FILE'
has_no_stack
rm "$tmp/alpha/fail.mmdebstrap"

round='one build serves both hosts'
enable_ha 0
[ "$(builds)" = 2 ] || fail 'not one more build'
for h in alpha beta; do
	says "$h/packages" '^installed xendeck$'
	[ ! -e "$tmp/$h/root/usr/local/bin/xendeck" ] || fail "$h has a copy"
done
deck 0 c ha enable --dry-run
lacks out 'build'

round='an upgrade of xendeck renews the packages'
gzip -dc "$archive" | gzip -1 >"$tmp/other.gz"
mv "$tmp/other.gz" "$archive"
before=$(<"$tmp/beta/version.xendeck")
deck 0 c ha enable --yes
[ "$(<"$tmp/beta/version.xendeck")" != "$before" ] || fail 'beta has the old package'
exit $bad
