# shellcheck shell=bash disable=SC2034,SC2154
# For the checks of update: hosts that are directories, with one root for their
# logs and marks. Their reboot changes a file.
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
boot_id=$tmp/root/proc/sys/kernel/random/boot_id

cluster() { # alpha [WORLD...]
	local h other tool
	for h; do world "$h"; done
	for h; do
		for other; do [ "$h" = "$other" ] || ln -s "$tmp/$other" "$tmp/$h/peers/$other"; done
	done
	for tool in vgs lvs; do ln -s /bin/true "$tmp/alpha/bin/$tool"; done # in every host's PATH
	mkdir -p "$tmp/root/var/log" "${boot_id%/*}"
	echo first >"$boot_id"
	cat >"$tmp/alpha/bin/reboot" <<-'END'
	#!/bin/sh
	echo "0 reboot with $(ls "$FAKE/doms" | wc -l) domains" >>"$FAKE/acts"
	cat /proc/sys/kernel/random/uuid >"$UPDATE_ROOT/proc/sys/kernel/random/boot_id"
	END
	chmod +x "$tmp/alpha/bin/reboot"
	serve_env="HEALTH_ROOT=/nonexistent UPDATE_ROOT=$tmp/root" serve "$@"
	echo "refresh = \"500 ms\"; clusters = ( { name = \"c\"; hosts = ( $(hosts "$@") ); } );" >"$tmp/c.conf"
}

# The update stops here unless the reboot is the one above.
command="command -v reboot | grep -F $tmp/ && ! test -e \"\$FAKE/broken\""
update() { deck "$1" c update --run "$command" --yes "${@:2}"; }
ran() { [ "$(count "$1" "$2")" = "$3" ] || fail "$1: not $3 times $2"; }
has() { [ "$(domains "$1")" = "$2" ] || fail "$1 has $(domains "$1")"; }
