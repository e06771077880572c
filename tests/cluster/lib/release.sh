# shellcheck shell=bash disable=SC2154
# The program of an earlier release, for the scenarios that upgrade it.

# Sets $released to XENDECK_RELEASED, or to the program that it builds from git, once.
find_release() { # COMMIT
	released=${XENDECK_RELEASED:-${RIG_IMAGE%/*}/xendeck-$1}
	[ ! -x "$released" ] || return 0
	if [ -n "${XENDECK_RELEASED:-}" ] || ! git -C "$project" cat-file -e "$1^{commit}"; then
		skip "needs the commit $1, or its program in XENDECK_RELEASED"
	fi
	mkdir "$R/release"
	git -C "$project" archive "$1" | tar -x -C "$R/release"
	must env -u MAKEFLAGS make -s -j2 -C "$R/release" B=build CFLAGS=-O0 build/xendeck >/dev/null
	must install "$R/release/build/xendeck" "$released.new"
	must mv "$released.new" "$released"
	rm -r "$R/release"
}

install_new_xendeck() { must install --strip "$RIG_PROGRAM" "$R/laptop/root/usr/local/bin/xendeck"; }
