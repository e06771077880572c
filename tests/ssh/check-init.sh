#!/bin/bash
# -H and init, against a real sshd on loopback.
export LOGINS=real
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

world a
guest a web
runs a web
# -H uses sudo unless the user is root.
rm "$tmp/a/bin/sudo"
install /dev/fd/0 "$tmp/a/bin/sudo" <<'END'
#!/bin/sh
shift
[ "$1" = -l ] || exec env "$@"
END
serve a
# ssh ignores HOME, so a wrapper keeps it away from the user's own files.
mkdir "$tmp/path"
printf '%s\n' 'HostName 127.0.0.1' "IdentityFile $tmp/a/key" \
    "UserKnownHostsFile $tmp/new-keys" > "$tmp/ssh_config"
printf '#!/bin/sh\nexec %s -F %s "$@"\n' "$(command -v ssh)" "$tmp/ssh_config" > "$tmp/path/ssh"
chmod +x "$tmp/path/ssh"
PATH=$tmp/path:$PATH
host=$(id -un)@127.0.0.1:$port conf=$XDG_CONFIG_HOME/xendeck/xendeck.conf

for list in '' 'a,' 'a";b' -x a:0 a:70000 @a a,a "$(printf '%0300d' 1)" "$(seq -s, -f h%g 300)"; do
	expect 2 -H "$list" config check
	one_sentence
done
expect 2 -H a --demo list
expect 0 -H 'ops@a,b:2222,[2001:db8::1]:22' config check -v
[ "$(grep -c 'user = "ops"' "$tmp/out")" = 3 ] || fail 'the user does not carry over'
says out 'address = "2001:db8::1"'

expect 5 init "$host"
ask 5 no -H "$host" list
[ ! -e "$conf" ] && [ ! -s "$tmp/new-keys" ] || fail 'wrote a file without consent'
ask 0 yes -H "$host" list
in_order SHA256: '^web .*running'
expect 0 -H "$host" trust --json "127.0.0.1:$port"
says out '"trusted": true'

expect 0 init "$host" --dry-run
says out '# Xen 4.*running VMs: 1'
[ ! -e "$conf" ] || fail 'a dry run wrote the file'
expect 0 init "$host"
expect 0 list
says out '^web +a +running'
echo '# mine' >> "$conf"
expect 1 init "$host"
grep -q mine "$conf" || fail 'replaced the configuration'
sed -Ei 's/# ([a-z_]+ = [(t])/\1/' "$conf"
expect 0 config check -v
says out 'backups = '
exit $bad
