#!/bin/sh
# Installs packages; nothing is fetched if all are here.
#
#   deps.sh build   what building and running xendeck needs, on any Linux
#
# These need Debian 12 or later, or Ubuntu:
#
#   deps.sh deb     that, and what make deb needs
#   deps.sh         that of build, and what make check and check-all need
#
# "lint" adds what make lint needs to the last, "lab" is for tests/lab,
# tests/bare and make check-cluster, and "bench" for the peers of make bench.
set -eu

# A|B is the first of the two that this release offers. A| is A, or nothing.
build="make gcc libc6-dev pkg-config libncurses-dev libconfig-dev libssh2-1-dev
libssl-dev libjson-c-dev libsqlite3-dev libvterm-dev libxen-dev libpq-dev
libxml2-dev libnbd-dev libarchive-dev zlib1g-dev libxxhash-dev libyaml-dev
openssh-client"
tests="libcmocka-dev openssh-server tmux procps iproute2 nftables mount
bsdutils groff-base python3 tcsh zsh strace"
# What create and backup drive.
tests="$tests borgbackup qemu-utils genisoimage e2fsprogs fakeroot fdisk"
tests="$tests xz-utils zstd bzip2 grub-pc-bin|"
# What reads and changes a guest's files. libguestfs boots a kernel from /boot;
# only a machine without one, such as a container, gets a new one.
tests="$tests libguestfs0 libguestfs-dev libguestfs-xfs python3-pyfuse3 fuse3"
ls /boot/vmlinuz-* >/dev/null 2>&1 ||
    tests="$tests linux-image-cloud-$(dpkg --print-architecture 2>/dev/null || :)|linux-image-virtual"
# What monitoring drives. Any version of PostgreSQL will do.
tests="$tests curl iputils-ping monitoring-plugins-basic python3-aiosmtpd openssl"
ls /usr/lib/postgresql/*/bin/postgres >/dev/null 2>&1 || tests="$tests postgresql"
# Pacemaker's tools, which the tests run on a file.
tests="$tests pacemaker-cli-utils"
# Debian 13 has one package per fence agent, and promtool without its server.
# Ubuntu has the agents in two packages.
tests="$tests fence-agents-dummy|fence-agents-extra|fence-agents
fence-agents-ipmilan|fence-agents-base|fence-agents
fence-agents-redfish|fence-agents-extra|fence-agents
fence-agents-sbd|fence-agents-base|fence-agents promtool|prometheus"
case $* in build | deb | 'build deb' | 'deb build') tests= ;; esac
for extra; do
	case $extra in
	build) ;;
	lint) tests="$tests git clang-format clang-tidy shellcheck gcc-12|" ;;
	lab) tests="$tests git qemu-system-x86 mmdebstrap cpio e2fsprogs xz-utils
	    lz4 zstd util-linux socat openipmi ipmitool libelf-dev guestfish ovmf mtools
	    dnsmasq-base ccache grub-efi-amd64-bin" ;;
	deb) tests="$tests git build-essential debhelper lintian" ;;
	bench) tests="$tests mmdebstrap time xen-tools| clustershell ganeti-htools|
	    glpk-utils" ;;
	*) echo "usage: deps.sh [build] [lint] [lab] [bench] [deb]" >&2; exit 2 ;;
	esac
done

die() {
	printf 'deps.sh: %s\n' "$*" >&2
	exit 1
}

has() { command -v "$1" >/dev/null; }
has_module() { "${PKG_CONFIG:-pkg-config}" --exists "$1" 2>/dev/null; }

# --- Any Linux ---

# The Makefile's pkg-config modules, each with Arch's package. The other package
# managers find a package by its module.
modules="libconfig:libconfig libssh2:libssh2 libcrypto:openssl json-c:json-c
sqlite3:sqlite zlib:zlib libxxhash:xxhash libpq:postgresql-libs libxml-2.0:libxml2
libnbd:libnbd libarchive:libarchive yaml-0.1:libyaml ncursesw:ncurses vterm:libvterm"

# Sets lacking_tools and lacking_modules; succeeds if both are empty.
can_build() {
	lacking_tools='' lacking_modules=''
	for tool in make cc "${PKG_CONFIG:-pkg-config}" ssh; do
		has "$tool" || lacking_tools="$lacking_tools $tool"
	done
	for module in $modules; do
		has_module "${module%:*}" || lacking_modules="$lacking_modules ${module%:*}"
	done
	[ -z "$lacking_tools$lacking_modules" ]
}

package_of() { # MANAGER MODULE
	case $1 in
	dnf | zypper) echo "'pkgconfig($2)'" ;;
	apk) echo "pc:$2" ;;
	pacman) for module in $modules; do [ "${module%:*}" != "$2" ] || echo "${module#*:}"; done ;;
	esac
}

# Prints the command that installs what is lacking; fails without a known package manager.
install_command() {
	if has dnf; then
		manager=dnf line='dnf install -y' tools='gcc make pkgconf-pkg-config openssh-clients'
	elif has zypper; then
		manager=zypper line='zypper --non-interactive install' tools='gcc make pkg-config openssh-clients'
	elif has pacman; then
		manager=pacman line='pacman -S --needed --noconfirm' tools='gcc make pkgconf openssh'
	elif has apk; then
		manager=apk line='apk add' tools='gcc make musl-dev linux-headers pkgconf openssh-client'
	else
		return 1
	fi
	[ -z "$lacking_tools" ] || line="$line $tools"
	for lacking in $lacking_modules; do
		line="$line $(package_of $manager "$lacking")"
	done
	echo "$line"
}

install_without_apt() {
	[ -z "$tests" ] ||
	    die "only \"deps.sh build\" works without apt. For the rest, install what these Debian packages contain: $(echo "$tests" | xargs)"
	! can_build || return 0
	line=$(install_command) ||
	    die "install these programs and libraries, with their headers:$lacking_tools$lacking_modules"
	[ "$(id -u)" = 0 ] || die "not root. Install what is missing with: sudo $line"
	echo "$line"
	eval "$line" || die "this command failed: $line"
	can_build || die "still missing after the installation:$lacking_tools$lacking_modules"
}

if ! has apt-get || ! has dpkg-query || [ ! -e /etc/debian_version ]; then
	install_without_apt
	has_module xenlight || echo "deps.sh: Xen's headers are absent, so make will skip xendeck-agent"
	exit 0
fi

# --- Debian and Ubuntu ---

is_installed() {
	dpkg-query -W -f '${Status}\n' "$1" 2>/dev/null | grep -q '^install ok installed'
}

is_offered() { LC_ALL=C apt-cache policy "$1" | grep -q '^ *Candidate: [0-9]'; }

# Prints the first alternative that passes the test.
first_that() { # TEST A|B...
	for package in $(echo "$2" | tr '|' ' '); do
		! "$1" "$package" || { echo "$package" && return; }
	done
	return 1
}

# libguestfs builds its VM from the files of Debian's packages. A newer GCC may have
# turned two of those into links to its own libraries, which that VM then needs too.
complete_guestfs() {
	for folder in /usr/lib/*/guestfs/supermin.d; do
		[ -n "$tests" ] && [ -w "$folder" ] || continue
		readlink -f "$folder/../../libstdc++.so.6" "$folder/../../libgcc_s.so.1" >"$folder/hostfiles-gcc"
	done
}

missing=
for p in $build $tests; do
	first_that is_installed "$p" >/dev/null || missing="$missing $p"
done
[ -n "$missing" ] || { complete_guestfs && exit 0; }

# Libraries that were built from source will do. Only root can add Xen's.
if [ -z "$tests" ] && can_build && { has_module xenlight || [ "$(id -u)" != 0 ]; }; then
	exit 0
fi
[ "$(id -u)" = 0 ] || die "not root, and these packages are missing:$missing"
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
chosen=
for p in $missing; do
	# Debian builds Xen for few architectures, and only the agent needs it.
	[ "$p" != libxen-dev ] || p="$p|"
	case $p in
	*'|'*) package=$(first_that is_offered "$p") || package= ;;
	*) package=$p ;;
	esac
	if [ -z "$package" ]; then
		[ "${p%|}" != "$p" ] || die "apt offers none of these packages: $p"
		echo "deps.sh: skipping ${p%|}, which apt does not offer"
	fi
	chosen="$chosen $package"
done
# shellcheck disable=SC2086
apt-get install -q -y --no-install-recommends $chosen
complete_guestfs
