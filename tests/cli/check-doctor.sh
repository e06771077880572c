#!/bin/bash
# doctor on mock hosts; tests/lab/check.d/89-doctor.sh runs it on real Xen.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
c=$tmp/case

doctor() { # CODE
	name=doctor
	python3 tests/lib/fakehost.py "$build/xendeck" "$c" doctor --json > "$tmp/out" 2> "$tmp/err"
	[ $? = "$1" ] || fail "expected exit code $1"
}
finds() { says out "\"$1\", \"result\": \"problem\".*$2"; }

mkdir -p "$c"/h{1,2}/etc "$c/h2/auto"
printf 'name = "web"\nmemory = 1024\n' | tee "$c"/h{1,2}/etc/web.cfg > /dev/null
echo '{"doms": [{"name": "web"}]}' > "$c/h1/host.json"
doctor 0
says out '"trust", "result": "ok"'
says out '"fencing", "result": "hint"'
says out '"check": "tools"'
mkdir "$tmp/lib" && touch "$tmp/lib/libguestfs.so.0"
LD_LIBRARY_PATH=$tmp/lib doctor 0
says out '"libguestfs", "result": "hint".*apt install libguestfs0'

exhaustive || exit 0

lacks out 'other tools'
mkdir "$c/h2/bin"
cat > "$c/h2/bin/busybox" <<'X'
#!/bin/sh
PATH=/usr/bin:/bin exec "${0##*/}" "$@"
X
chmod +x "$c/h2/bin/busybox"
for applet in dd flock; do ln -s busybox "$c/h2/bin/$applet"; done
doctor 0
says out '"tools", "result": "hint", "subject": "h2".*dd is only busybox.*packages: coreutils util-linux"'
lacks out 'other tools on h1'

rm "$c/h2/bin/dd"
uutils() { printf '#!/bin/sh\n[ "$1" != --version ] || exec echo "dd (uutils coreutils) %s"\nexec /bin/dd "$@"\n' "$1" | install /dev/fd/0 "$c/h2/bin/dd"; }
if ! command -v gnudd >/dev/null; then
	uutils 0.8.0
	doctor 0
	says out '"h2".*gnudd is missing, and the dd of uutils 0.8.0 .*packages: gnu-coreutils'
fi
uutils 0.12.0
doctor 0
lacks out gnudd

printf '#!/bin/sh\necho "xendeck-agent 0.1.0, built for Xen 4.17"\n' | install /dev/fd/0 "$c/h2/bin/xendeck-agent"
ln -s "$build/xendeck" "$c/h2/bin"
doctor 0
says out '"agent", "result": "hint", "subject": "h2".*has xendeck-agent 0.1.0, but'
lacks out 'h2 has xendeck '

echo 'vcpus = 2' >> "$c/h2/etc/web.cfg"
cp "$c/h2/etc/web.cfg" "$c/h2/auto"
echo 'XENDOMAINS_AUTO=@CASE@/h2/auto' > "$c/h2/xendomains"
echo '{"info": {"xen_commandline": "quiet"}, "doms": [{"name": "web"}]}' > "$c/h1/host.json"
echo '{"info": {"free_memory": 100}}' > "$c/h2/host.json"
printf '%s\n' 'name = "old db"' 'memory = 512' 'vif = ["bridge=missing0"]' \
    'disk = ["@CASE@/missing.img,,xvda"]' > "$c/h1/etc/db.cfg"
echo 'backups = ( { match = "web"; every = "1d"; } );' > "$c/extra.conf"
doctor 6
finds definitions 'def --diff web'
finds xendomains 'autostart disable web'
finds autoballoon 'On h1'
finds bridges "missing0.*xendeck edit 'old db'"
finds storage missing.img
finds capacity 'N\+1'
finds backups 'backup create web'
finds tools 'On h2, install'

cat > "$tmp/ha.conf" <<'X'
clusters = ( { name = "c"; on_host_down = "auto"; hosts = (
	{ name = "a"; transport = "local"; observer = "agent"; agent = "/bin/false";
	  sudo = "no"; fence = ( { agent = "/bin/false"; } ); } ); } );
X
deck 6 ha doctor --json
finds ssh 'a is not connected'
finds fencing 'xendeck fence a'
finds guard systemctl
says out '"clock", "result": "skipped"'
exit $bad
