# shellcheck shell=sh disable=SC2154
# The operations of server.sh that give a host xendeck and xendeck-agent. The facts
# are those of core/hosts/programs.h.

builds=/var/cache/xendeck-build

# --- The survey ---

# KIND FILE. A file that lacks libraries, and nothing else, runs once it has them.
describe_program() {
	[ -e "$2" ] || return 0
	fact "$1" sum "$(cksum <"$2")"
	if said=$(timeout 60 "$2" --version 2>&1 </dev/null); then
		fact "$1" version "$(printf '%s\n' "$said" | sed -n '1s/^xendeck[a-z-]* \([0-9][^ ,]*\).*/\1/p')"
		fact "$1" xen "$(printf '%s\n' "$said" | sed -n '1s/.* built for Xen //p')"
		return
	fi
	said=$(printf '%s\n' "${said:-it fails without a message}" | sed "s|$2: ||g; s/^error while loading shared libraries: //; q")
	fact "$1" fault "$said"
	libraries=$(timeout 60 ldd "$2" 2>&1) || return 0
	! printf '%s\n' "$libraries" | grep -qv "^$tab" || return 0
	printf '%s\n' "$libraries" | sed -n "s/^$tab\(.*\) => not found\$/lacks$tab\1${tab}yes/p"
	fact "$1" xen "$(printf '%s\n' "$libraries" | sed -n "s/^${tab}libxenlight\.so\.\([0-9.]*\) .*/\1/p")"
}

# shellcheck disable=SC2016,SC3013 # dash has -ef
describe_installed() { # NAME FOLDER
	[ "$root/usr/local/$2/$1" -ef "$root/usr/$2/$1" ] || describe_program "copy $1" "$root/usr/local/$2/$1"
	describe_program "packaged $1" "$root/usr/$2/$1"
	fact "packaged $1" source "$(dpkg-query -W -f '${Version}\n' "$1" 2>/dev/null | sed -n 's/.*~source//p')"
}

apt_sources() {
	grep -lsE '^[[:space:]]*(deb[[:space:]]|URIs:)' "$root"/etc/apt/sources.list \
	    "$root"/etc/apt/sources.list.d/*.list "$root"/etc/apt/sources.list.d/*.sources
}

# shellcheck disable=SC1091
codename() { (. "$root/etc/os-release" && echo "${VERSION_CODENAME:-}"); }

programs_survey() {
	survey_machine
	describe_installed xendeck bin
	describe_installed xendeck-agent sbin
	fact 'packaged xendeck' revision "$("$root/usr/bin/xendeck" ha-node revision 2>/dev/null)"
	if runs_xen; then
		info=$(timeout 60 xl info) || die 'it runs under Xen, but xl does not work there'
		fact xen release "$(printf '%s\n' "$info" | sed -n 's/^xen_version *: \([0-9]*\.[0-9]*\).*/\1/p')"
	fi
	fact build sources "$(apt_sources | sed -n 1p)"
	fact build free "$(df -Pk "$root/var/cache" 2>/dev/null | awk 'NR == 2 { print $4 }')"
	for built in "$root$builds/$(codename)"-*; do
		[ ! -d "$built" ] || fact built "${built##*-}" yes
	done
	echo surveyed
}

receive() { # FILE CKSUM, with input
	cat >"$1"
	[ "$(cksum <"$1")" = "$2" ] || die 'the file did not arrive whole; check the free space there'
}

# Sets $scratch. /tmp and /var/tmp may be mounted noexec.
make_scratch() {
	mkdir -p "$root/usr/local"
	scratch=$(mktemp -d "$root/usr/local/.xendeck-trial.XXXXXX")
	trap 'rm -rf "$scratch"' EXIT
}

# FILE: unpacks a package into $scratch, and sets $program to its path on a host.
unpack() {
	case $(dpkg-deb --field "$1" Package 2>/dev/null) in
	xendeck) program=/usr/bin/xendeck ;;
	xendeck-agent) program=/usr/sbin/xendeck-agent ;;
	*) die 'it is not a Debian package of xendeck or xendeck-agent' ;;
	esac
	dpkg-deb --extract "$1" "$scratch/tree"
	[ -x "$scratch/tree$program" ] || die "the package lacks $program"
}

# CKSUM, with input. It leaves nothing behind.
programs_try() {
	make_scratch
	receive "$scratch/program" "$1"
	chmod 700 "$scratch/program"
	describe_program offer "$scratch/program"
}

programs_try_package() { # CKSUM, with input
	make_scratch
	receive "$scratch/package.deb" "$1"
	unpack "$scratch/package.deb"
	fact offer name "${program##*/}"
	fact offer release "$(dpkg-deb --field "$scratch/package.deb" Version)"
	describe_program offer "$scratch/tree$program"
}

# --- Copies and packages ---

# PATH CKSUM, with input. A program that does not run here replaces nothing.
programs_put() {
	new=$root$1.new
	mkdir -p "${new%/*}"
	trap 'rm -f "$new"' EXIT
	receive "$new" "$2"
	chmod 755 "$new"
	said=$(timeout 60 "$new" --version 2>&1 </dev/null) || die "this machine's ${1##*/} does not run there: $said"
	sync "$new"
	[ -x "$root$1" ] && cmp -s "$new" "$root$1" || mv -f "$new" "$root$1"
}

# A copy would hide the package's agent. A sudo rule or an SSH key may name its path.
programs_link_agent() {
	[ ! -e "$root/usr/local/sbin/xendeck-agent" ] || ln -sf "$root/usr/sbin/xendeck-agent" "$root/usr/local/sbin/xendeck-agent"
}

programs_put_package() { # PATH CKSUM, with input
	mkdir -p "$root${1%/*}"
	receive "$root$1" "$2"
}

# PATH: checks that apt has installed that file, and deletes it.
programs_confirm() {
	make_scratch
	unpack "$root$1"
	rm "$root$1"
	cmp -s "$scratch/tree$program" "$root$program" || die "apt did not install ${program##*/}"
	said=$(timeout 60 "$root$program" --version 2>&1 </dev/null) || die "the package's ${program##*/} does not run there: $said"
}

programs_get_package() { cat "$root$builds/$(codename)-$1/$2.deb"; } # SOURCE-ID NAME

# --- The build ---

# The packages that debian/control asks for, without versions and alternatives.
build_dependencies() { # SOURCE-ARCHIVE
	tar -xzOf "$1" share/debian/control |
	    awk '/^[^ ]/ { inside = sub(/^Build-Depends:/, "") } inside' |
	    tr -d '\n' | sed 's/([^)]*)//g; s/|[^,]*//g; s/ //g; s/,$//'
}

# A compiler takes up to 200 MiB, and dom0 has little memory.
build_jobs() {
	awk -v cores="$(nproc)" '$1 == "MemAvailable:" { n = int($2 / 300000) }
	    END { print (n < 1 ? 1 : n < cores ? n : cores) }' "$root/proc/meminfo"
}

# FOLDER VERSION. The namespaces keep an interrupted build from leaving mounts or
# processes. apt runs outside the root, so it has this host's keys. The update is
# ours, as mmdebstrap's own fails if any source is down, even one that it does not need.
# shellcheck disable=SC2016,SC2046 # mmdebstrap runs the hooks; a list
build_in_root() {
	apt-config dump | grep -E '^(Acquire::(https?::|Check-|Force)|APT::Default-Release )' >"$1/apt.conf" || :
	WORK=$1 VERSION=$2 HOST_APT=$root/etc/apt DEB_CFLAGS_STRIP=-g \
	    DEB_BUILD_OPTIONS="${DEB_BUILD_OPTIONS:-} noautodbgsym parallel=$(build_jobs)" \
	    timeout "$build_s" nice unshare --pid --mount-proc --kill-child \
	    mmdebstrap --mode=root --variant=apt --format=directory --skip=cleanup,update \
	    --aptopt="$1/apt.conf" --dpkgopt=force-unsafe-io \
	    --include="build-essential,$(build_dependencies "$1/source.tar.gz")" \
	    --setup-hook='for f in "$HOST_APT"/preferences* "$HOST_APT"/auth.conf*; do [ ! -e "$f" ] || cp -RL "$f" "$1/etc/apt"; done' \
	    --setup-hook='APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get update' \
	    --hook-dir=/usr/share/mmdebstrap/hooks/file-mirror-automount \
	    --customize-hook='mkdir "$1/xendeck" && tar -xzmof "$WORK/source.tar.gz" -C "$1/xendeck"' \
	    --customize-hook='chroot "$1" make -C /xendeck deb DEB_VERSION="$VERSION"' \
	    "$(codename)" "$1/root" $(apt_sources)
}

# SOURCE-ID VERSION SECONDS CKSUM, with the source archive as input. It survives a
# lost connection, and a second call waits for it. Only the two packages stay.
programs_build() {
	result=$root$builds/$(codename)-$1 work=$root$builds/work build_s=$3
	log=$root/var/log/xendeck-build.log
	mkdir -p "$root$builds"
	source=$(mktemp "$root$builds/.source.XXXXXX")
	trap 'rm -f "$source"' EXIT
	receive "$source" "$4"
	exec 9<"$root$builds"
	flock -w "$build_s" 9 || die 'an earlier build is still running'
	[ ! -d "$result" ] || return 0

	rm -rf --one-file-system "$work"
	mkdir "$work" "$work/packages"
	trap 'rm -rf --one-file-system "$work"' EXIT
	mv "$source" "$work/source.tar.gz"
	build_in_root "$work" "$2~source$1" </dev/null >"$log" 2>&1 9<&- ||
	    die "the build exited with $?: $({ grep -E '^E: |: error: |No space left' "$log" || tail -n 1 "$log"; } | sed q | cut -c 1-160) (see $log)"
	for name in xendeck xendeck-agent; do
		mv "$work/root/xendeck/build/$name"_*.deb "$work/packages/$name.deb" 2>/dev/null ||
		    die "the build has made no package $name (see $log)"
	done
	sync "$work"/packages/*
	rm -rf "$root$builds"/*-[0-9]*
	mv "$work/packages" "$result"
}
