#!/bin/bash
# From a Debian 12 machine, host add and ha enable set up two Debian 13 hosts with
# no other command, and a VM fails over. alpha really builds the packages, from the
# repository of tests/cluster/mirror.
#
#   KEEP_BUILD=FOLDER   is alpha's /var/cache, so that a later run with the same
#                       source skips the build
#   PACKAGE=FILE        the Debian 12 machine has installed this package of xendeck,
#                       in place of the build's program and source
# long
export SUITE=bookworm
# The sandbox has no network to download anything with.
if [ "$EUID" = 0 ]; then
	newer=$(SUITE=trixie "$(dirname "$0")/image") && mirror=$("$(dirname "$0")/mirror" trixie) || exit 2
fi
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/members.sh
. "$rig/lib/members.sh"

install_server() { # HOST
	local root=$R/$1/root
	RIG_IMAGE=$newer install_host "$1"
	mount -o remount,size=4G "$R/$1/disk"
	if [ "$1" = alpha ] && [ -n "${KEEP_BUILD:-}" ]; then
		mkdir -p "$KEEP_BUILD/apt/archives/partial"
		mount --bind "$KEEP_BUILD" "$root/var/cache"
	fi
	mount --bind -o ro "$mirror" "$root/srv"
	rm -f "$root"/etc/apt/sources.list.d/*
	echo 'deb [trusted=yes] file:/srv ./' >"$root/etc/apt/sources.list"
	echo 'deb http://127.0.0.1:9/ trixie main' >"$root/etc/apt/sources.list.d/vendor.list" # it is down
	echo 'DEB_BUILD_OPTIONS=noopt' >>"$root/etc/environment" # a third of the time
	# Debian 13 has Xen 4.20. The real agent needs a hypervisor, so this one makes xendeck use xl.
	sed -i 's/^\(xen_minor *:\) 17/\1 20/; s/^\(xen_version *:\) 4\.17/\1 4.20/' "$root/opt/mock/dom0"
	printf '#!/bin/sh\nexit 4\n' | install /dev/stdin "$root/usr/local/bin/xendeck-agent"
}

grep -qx VERSION_CODENAME=bookworm /etc/os-release || skip 'needs a xendeck that was built on Debian 12'
set -e
prepare_site
if [ -n "${PACKAGE:-}" ]; then
	rm $R/laptop/root/usr/local/bin/xendeck
	cp "$PACKAGE" $R/laptop/root/root/xendeck.deb
	wait_for 60 on laptop true
	on laptop dpkg --install /root/xendeck.deb
else
	install -D -t $R/laptop/root/usr/local/share/xendeck "${RIG_PROGRAM%/*}"/source-*.tar.gz
fi
install_server alpha
install_server beta
set +e
for host in alpha beta; do
	power_on $host
	must wait_for 200 is_booted $host
	must look_like_xen $host
done

must answer "host add root@$net.1 $net.2 --bridge none --yes" </dev/null
for host in alpha beta; do
	on $host /usr/sbin/xendeck-agent --version | grep 'built for Xen 4.20' || fail "$host has no agent for its Xen"
	on $host sh -c 'command -v cc gcc make' && fail "$host has a compiler"
done
on alpha test -e /var/cache/xendeck-build/work && fail 'the root of the build is left'

vm web alpha
must answer 'ha enable --yes' < <(printf '%s\n' fence_rig $gateway admin plug=alpha secret '' $gateway '' plug=beta secret)
grep 'throwaway root' $R/said && fail 'ha enable has built the packages again'
pass_devices
for host in alpha beta; do
	must wait_for 300 knows_all_hosts $host
	[ "$(on $host sh -c 'command -v xendeck')" = /usr/bin/xendeck ] || fail "$host does not run the package"
	on $host sh -c 'tar -tf /usr/share/xendeck/source-*.tar.gz Makefile' || fail "the package on $host lacks its source"
done
must wait_slowly 400 is_armed

say 'power cut'
power_off alpha
wait_for 300 runs_only web beta || fail 'web does not fail over'
finish
