#!/bin/bash
# Of two starts at once, one runs into libxl's limit for hotplug scripts.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

mkdir "$tmp/real"
mv "$tmp/alpha/bin/xl" "$tmp/real/xl"
cat >"$tmp/alpha/bin/xl" <<END
#!/bin/sh
case \$* in *create*/slow.cfg) if rm "$tmp/fault" 2>/dev/null; then
	echo 'libxl: error: libxl_aoutils.c:539:async_exec_timeout: killing execution of /etc/xen/scripts/block add because of timeout' >&2
	echo 'libxl: error: libxl_create.c:1672:domcreate_launch_dm: Domain 3:unable to add disk devices' >&2
	exit 3
fi ;; esac
exec "$tmp/real/xl" "\$@"
END
chmod +x "$tmp/alpha/bin/xl"
guest alpha slow
guest alpha quick

touch "$tmp/fault"
deck 1 c start slow
says err 'unable to add disk devices'

touch "$tmp/fault"
deck 0 c start slow quick --yes
[ ! -e "$tmp/fault" ] || fail 'no start failed'
[ "$(cat "$tmp"/alpha/doms/* | cut -d ' ' -f 1 | sort | xargs)" = 'quick slow' ] || fail "alpha has $(domains alpha)"
exit $bad
