#!/bin/bash
# share/deps.sh and the Makefile's list of missing libraries. The package managers,
# pkg-config and id are mocks, and nothing else is in PATH that could install.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
export tmp
mkdir "$tmp/bin"
for tool in sh cat grep sed tr xargs ls echo rm head find readlink; do
	ln -s "$(type -P $tool)" "$tmp/bin"
done
mock() { printf '#!/bin/sh\n%s\n' "$2" | install /dev/stdin "$tmp/bin/$1"; } # NAME BODY
for tool in make cc ssh; do mock $tool :; done
mock id 'cat "$tmp/uid"'
mock pkg-config 'for word; do ! grep -qxFe "$word" "$tmp/absent" || exit 1; done; [ "$1" != --version ] || echo 1'
absent() { printf '%s\n' "$@" >"$tmp/absent"; }

run() { # EXIT-CODE COMMAND...
	local status=0
	name=${*:2}
	PATH=$tmp/bin "${@:2}" >"$tmp/out" 2>"$tmp/err" || status=$?
	[ $status = "$1" ] || fail "exit code $status, not $1"
}
deps() { run "$1" sh share/deps.sh "${@:2}"; }
real_make=$(type -P make)
try_make() { MAKEFLAGS='' run "$1" "$real_make" -n -C "$source_top" B="$tmp/build" "${@:2}"; }

round='everything is there'
echo 1000 >"$tmp/uid"
absent xenlight
deps 0 build
says out 'skip xendeck-agent'
deps 1
says err 'only "deps.sh build" works without apt'
deps 2 biuld

round='deps.sh knows each library of the Makefile'
modules=$(sed -nE 's/^PKGS_(BACKENDS|LOADED|TUI) *= //p' Makefile | xargs)
[[ $modules = *vterm* ]] || fail 'the Makefile lists no modules'
# shellcheck disable=SC2086 # a list
absent $modules
deps 1 build
says err "with their headers: $modules\$"

round='each package manager'
while read -r manager command; do
	mock "$manager" 'echo "$*" >"$tmp/asked"; [ -e "$tmp/idle" ] || : >"$tmp/absent"; [ ! -e "$tmp/broken" ]'
	absent libnbd vterm
	echo 1000 >"$tmp/uid"
	deps 1 build
	grep -qF "sudo $manager $command" "$tmp/err" || fail 'it names another command'
	echo 0 >"$tmp/uid"
	touch "$tmp/idle"
	deps 1 build
	says err 'still missing after the installation: libnbd vterm$'
	touch "$tmp/broken"
	deps 1 build
	says err "this command failed: $manager"
	rm "$tmp"/{idle,broken}
	deps 0 build
	[ "$(<"$tmp/asked")" = "${command//\'/}" ] || fail "$manager got: $(<"$tmp/asked")"
	rm "$tmp/bin/$manager"
done <<'END'
dnf install -y 'pkgconfig(libnbd)' 'pkgconfig(vterm)'
zypper --non-interactive install 'pkgconfig(libnbd)' 'pkgconfig(vterm)'
pacman -S --needed --noconfirm libnbd libvterm
apk add pc:libnbd pc:vterm
END

round='make names what is missing, and nothing else'
absent libnbd vterm xenlight cmocka
try_make 2
says err 'missing libraries: libnbd vterm\. Run: sudo sh share/deps.sh build'
try_make 0 clean
absent xenlight cmocka
try_make 2 check
says err 'missing libraries: cmocka\. Run: sudo sh share/deps.sh\.'
try_make 2 XEN=yes
says err 'missing libraries: xenlight\.'
try_make 2 PKG_CONFIG=nonexistent
says err 'nonexistent is missing'
try_make 0
says out 'LD .*/xendeck$'
lacks out 'LD .*/xendeck-agent$'
need root mountns

# apt offers every package but those that a release lacks.
with_apt() { # EXIT-CODE LACKING-REGEX WORD...
	mock apt-cache "echo \"\$2\" | grep -qE '$2' || echo '  Candidate: 1.0'"
	run "$1" "$(type -P unshare)" --mount sh -c \
	    'for own in /usr/lib/*/guestfs; do [ ! -d "$own" ] || mount -t tmpfs none "$own"; done
	    mount -t tmpfs none /etc && mount -t tmpfs none /usr/sbin && : >/etc/debian_version && sh share/deps.sh "$@"' - "${@:3}"
}
ln -s "$(type -P mount)" "$(type -P chmod)" "$tmp/bin"
mock apt-get 'echo "apt-get $* "'
mock dpkg-query 'exit 1'
mock dpkg 'echo amd64'

round='Debian 12'
with_apt 0 '^fence-agents-|^promtool'
says out ' fence-agents .* prometheus '
round='Debian 13 and later'
with_apt 0 '^xen-tools|^ganeti' bench
says out ' fence-agents-dummy fence-agents-ipmilan fence-agents-redfish fence-agents-sbd promtool .* clustershell '
says out 'skipping xen-tools'
round=Ubuntu
with_apt 0 '^fence-agents-(dummy|ipmilan|redfish|sbd)|^linux-image-cloud'
says out ' fence-agents-extra fence-agents-base '
lacks out 'linux-image-cloud'
with_apt 1 '^fence-agents'
says err 'apt offers none of these packages: fence-agents-dummy'
round='an architecture without Xen'
with_apt 0 '^libxen-dev' build
says out 'skipping libxen-dev'
round='libraries that dpkg does not know'
absent
with_apt 0 '^$' build
silent out
