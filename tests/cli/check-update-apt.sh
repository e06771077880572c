#!/bin/bash
# Any --run keeps changed configuration files and waits for apt's locks. apt and
# dpkg are the real ones, on a root of their own.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/update.sh
. tests/lib/update.sh
PATH=$PATH:/usr/sbin:/sbin
root=$tmp/root

mkdir -p "$root"/{etc/apt/{apt.conf,preferences}.d,var/{log/apt,cache/apt/archives/partial}} \
    "$root"/var/lib/{dpkg/{info,updates},apt/lists/partial} "$tmp"/p/{DEBIAN,etc}
touch "$root"/{var/lib/dpkg/status,etc/apt/sources.list}
echo /etc/mock >"$tmp/p/DEBIAN/conffiles"
for version in 1 2 3 4; do
	printf 'Package: mock\nVersion: %s\nArchitecture: all\nMaintainer: none\nDescription: mock\n' $version >"$tmp/p/DEBIAN/control"
	echo "version $version" >"$tmp/p/etc/mock"
	dpkg-deb --root-owner-group -b "$tmp/p" "$tmp/$version.deb" >/dev/null || exit 1
done
cluster alpha
# This machine's dpkg.cfg may answer the question, which a stock Debian's does not.
cat >"$tmp/alpha/bin/dpkg" <<END
#!/bin/sh
case \${DPKG_FORCE:-} in *confold*) ;; *) set -- --refuse-confold "\$@" ;; esac
exec $(command -v dpkg) --root="$root" --log=/dev/null --force-not-root --refuse-confdef "\$@"
END
# apt reads APT_CONFIG before its own files, so Dir keeps this machine's out.
cat >"$tmp/alpha/bin/apt-get" <<END
#!/bin/sh
{ cat "\${APT_CONFIG:-/dev/null}"; echo 'Dir "$root"; Dir::Bin::dpkg "$tmp/alpha/bin/dpkg";'; } >"$tmp/apt.conf"
APT_CONFIG=$tmp/apt.conf exec $(command -v apt-get) -o APT::Sandbox::User="$(id -un)" "\$@"
END
# FILE REGEX LOG: holds the lock as apt does, until the log matches.
cat >"$tmp/hold" <<'END'
import fcntl, re, sys, time
with open(sys.argv[1], "w") as lock:
    fcntl.lockf(lock, fcntl.LOCK_EX)
    print("held", flush=True)
    end = time.monotonic() + 100
    while time.monotonic() < end and not re.search(sys.argv[2], open(sys.argv[3]).read()):
        time.sleep(0.1)
END
chmod +x "$tmp"/alpha/bin/{apt-get,dpkg}
"$tmp/alpha/bin/dpkg" -i "$tmp/1.deb" >/dev/null || exit 1
echo edited >>"$root/etc/mock"
log=$root/var/log/xendeck-update.log
run() { deck 0 c update --yes --run "$command && command -v apt-get | grep -F $tmp/ && $1"; }
installed() {
	says root/var/lib/dpkg/status 'ok installed'
	says root/var/lib/dpkg/status "^Version: $1"
}

run "apt-get -y install $tmp/2.deb && dpkg -i $tmp/3.deb && dpkg -i $tmp/2.deb"
installed 2
says root/etc/mock edited

# The lock of the package lists is held before the command begins.
python3 "$tmp/hold" "$root/var/lib/apt/lists/lock" 'waiting for' "$log" >"$tmp/held" &
until_true 30 grep -q held "$tmp/held" || fail 'no lock'
run 'apt-get update'
wait $!

# Another program takes dpkg's lock meanwhile. The command's own options count.
install="{ read -r _ && apt-get -y -o Dpkg::Options::=--force-confnew install $tmp/4.deb; }"
run "python3 $tmp/hold $root/var/lib/dpkg/lock-frontend 'Waiting\sfor cache lock' $log | $install"
says root/var/log/xendeck-update.log '^Waiting for cache lock'
installed 4
lacks root/etc/mock edited
[ $bad = 0 ] || cat "$log"
exit $bad
