# shellcheck shell=bash disable=SC2034,SC2154
# The Xen hosts alpha and beta of tests/lib/servers.sh, with one pool of files.
. tests/lib/servers.sh
serve_env="HEALTH_ROOT=/nonexistent XENDOM_CONFIG=$tmp/xendomains" servers alpha beta
mkdir "$tmp/raw"
ln -s /bin/false "$tmp/alpha/bin/ping"
for h in alpha beta; do
	: >"$tmp/$h/groups"
	: >"$tmp/$h/root/etc/xen/xl.conf"
	echo xen >"$tmp/$h/root/sys/hypervisor/type"
	echo xenbr0 >"$tmp/$h/has"
	echo dom0_mem=1G >"$tmp/$h/commandline"
	ln -s "$tmp/alpha" "$tmp/beta" "$tmp/$h/peers"
done
cat >"$tmp/c.conf" <<END
clusters = ( { name = "c"; hosts = ( $(hosts alpha beta) ); } );
pools = ( { name = "raw"; type = "dir"; location = "$tmp/raw"; } );
storage = { isos = "$tmp/isos"; };
END

everywhere() { # VM LINE...: a definition on both hosts
	guest alpha "$1"
	printf '%s\n' "${@:2}" >>"$tmp/alpha/etc/$1.cfg"
	cp "$tmp/alpha/etc/$1.cfg" "$tmp/beta/etc"
}

program() { printf '#!/bin/sh\n%s\n' "$2" | install /dev/stdin "$tmp/$1"; } # FILE COMMANDS
