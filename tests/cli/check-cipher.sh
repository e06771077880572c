#!/bin/bash
# Logins prefer AES-GCM, unless the user has chosen a cipher on the machine that logs in.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
grep -q ' aes ' /proc/cpuinfo || skip 'a CPU with AES instructions'
! grep -qsi '^\s*Ciphers' /etc/ssh/ssh_config ~root/.ssh/config || skip 'an ssh_config without Ciphers'
[ -n "${MOCK_HOSTS:-}" ] || { unserve && serve_mock alpha beta; }

# Each login leaves its options in that file.
spy() { # PATH FILE
	rm -f "$1"
	install /dev/fd/0 "$1" <<END
#!/bin/sh
words=\$*
case \$words in *ProxyCommand=false* | *' -O '*) ;; *) echo "\${words%%echo xendeck-opens*}" >>$tmp/$2 ;; esac
exec $PWD/tests/fixtures/bin/ssh "\$@"
END
}
spy "$tmp/mock/ssh" admin
spy "$tmp/alpha/bin/ssh" peer

# SED-SCRIPT for the configuration
replicate() {
	configure ''
	sed -i "s/migration = \"console\";//; s|transport =|ssh_config = \"$tmp/ssh_config\"; &|g; $1" "$tmp/c.conf"
	: >"$tmp/admin"
	: >"$tmp/peer"
	scribble /dev/alpha/root 0 1
	deck 0 c replicate db --to beta
	same /dev/{alpha/,beta/replica.db..}root
	says admin BatchMode
	says peer BatchMode
}

round='no choice'
echo '# Ciphers aes256-ctr' >"$tmp/ssh_config"
replicate ''
says peer Ciphers=aes128-gcm
! grep -v Ciphers=aes128-gcm "$tmp/admin" || fail 'a login has the slow cipher'

round='in ssh_config'
echo '  ciphers=aes256-ctr' >"$tmp/ssh_config"
mkdir -p "$tmp/alpha/.ssh"
printf 'Include company' >"$tmp/alpha/.ssh/config"
replicate ''
lacks admin Ciphers=
lacks peer Ciphers=

round='in migration_ssh'
rm "$tmp/alpha/.ssh/config"
replicate 's/name = "c";/& migration_ssh = "-o Ciphers=aes256-ctr";/'
lacks peer aes128-gcm
exit $bad
