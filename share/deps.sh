#!/bin/sh
# Installs packages on Debian 12 or later; nothing is fetched if all are here.
#
#   deps.sh build   what building and running xendeck needs
#   deps.sh deb     that, and what make deb needs
#   deps.sh         that of build, and what make check and check-all need
#
# "lint" adds what make lint needs to the last, "lab" is for tests/lab,
# tests/bare and make check-cluster, and "bench" for the peers of make bench.
set -eu

build="make gcc libc6-dev pkg-config libncurses-dev libconfig-dev libssh2-1-dev
libssl-dev libjson-c-dev libsqlite3-dev libvterm-dev libxen-dev libpq-dev
libxml2-dev libnbd-dev libarchive-dev zlib1g-dev libxxhash-dev openssh-client"
tests="libcmocka-dev openssh-server tmux procps iproute2 mount
groff-base python3 tcsh zsh strace"
# What create and backup drive.
tests="$tests borgbackup qemu-utils genisoimage e2fsprogs fakeroot fdisk"
tests="$tests xz-utils zstd bzip2"
# What reads and changes a guest's files. libguestfs boots a kernel from /boot;
# only a machine without one, such as a container, gets a new one.
tests="$tests libguestfs0 libguestfs-xfs python3-pyfuse3 fuse3"
ls /boot/vmlinuz-* >/dev/null 2>&1 ||
    tests="$tests linux-image-cloud-$(dpkg --print-architecture)"
# What monitoring drives. Any version of PostgreSQL will do.
tests="$tests curl iputils-ping monitoring-plugins-basic python3-aiosmtpd openssl"
ls /usr/lib/postgresql/*/bin/postgres >/dev/null 2>&1 || tests="$tests postgresql"
# Pacemaker's tools, which the tests run on a file.
tests="$tests pacemaker-cli-utils"
# Debian 13 has one package per fence agent, and promtool without its server.
case $(cat /etc/debian_version) in
12*) tests="$tests fence-agents prometheus" ;;
*) tests="$tests fence-agents-dummy fence-agents-ipmilan fence-agents-sbd promtool" ;;
esac
case $* in build | deb | 'build deb' | 'deb build') tests= ;; esac
for extra; do
	case $extra in
	build) ;;
	lint) tests="$tests git clang-format clang-tidy shellcheck" ;;
	lab) tests="$tests git qemu-system-x86 mmdebstrap cpio e2fsprogs xz-utils
	    lz4 zstd util-linux socat openipmi ipmitool libelf-dev guestfish ovmf mtools
	    dnsmasq-base ccache" ;;
	deb) tests="$tests git build-essential debhelper lintian" ;;
	bench) tests="$tests mmdebstrap time xen-tools clustershell ganeti-htools
	    glpk-utils" ;;
	*) echo "usage: deps.sh [build] [lint] [lab] [bench] [deb]" >&2; exit 2 ;;
	esac
done

is_installed() {
	dpkg-query -W -f '${Status}\n' "$1" 2>/dev/null | grep -q '^install ok installed'
}

missing=
for p in $build $tests; do
	is_installed "$p" || missing="$missing $p"
done
[ -n "$missing" ] || exit 0

if [ "$(id -u)" != 0 ]; then
	echo "deps.sh: not root, and these packages are missing:$missing" >&2
	exit 1
fi
export DEBIAN_FRONTEND=noninteractive

# Debian starts the server in a package, and enables it at boot. The tests start
# their own on loopback, so neither may happen. A server that the machine had
# before is left as it is.
new_servers=
for server in openssh-server:ssh postgresql-common:postgresql cluster-glue:logd \
    prometheus openipmi corosync pacemaker sbd; do
	is_installed "${server%:*}" || new_servers="$new_servers $server"
done
policy=/usr/sbin/policy-rc.d
made_policy=
if [ ! -e $policy ]; then
	printf '#!/bin/sh\nexit 101\n' > $policy
	chmod 755 $policy
	made_policy=yes
fi

finish() {
	[ -z "$made_policy" ] || rm -f $policy
	for server in $new_servers; do
		is_installed "${server%:*}" || continue
		service=${server#*:}
		if [ -e "/etc/init.d/$service" ]; then
			update-rc.d "$service" disable
		else
			systemctl disable "$service"
		fi && echo "deps.sh: $service is installed, but disabled"
	done
}
trap finish EXIT
trap 'exit 130' HUP INT TERM
apt-get update -q
# shellcheck disable=SC2086
apt-get install -q -y --no-install-recommends $missing
