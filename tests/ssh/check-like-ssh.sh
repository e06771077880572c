#!/bin/bash
# Wherever the real ssh logs in or refuses, xendeck does the same, with no more failed
# logins. Each row sets up a user and a server, and names the transport that is to log in.
# tests/lib/sshd.sh says how to take the programs of another Debian.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
# shellcheck source=tests/lib/sshd.sh
. tests/lib/sshd.sh
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { stop_sshd; stop_agent; }
unset KRB5CCNAME KRB5_CONFIG
export XDG_RUNTIME_DIR=$tmp/run

world alpha
for key in host good other ca; do keygen $key; done
keygen rsa rsa -b 1024
certify() { ssh-keygen -q -s "$tmp/ca" -I test "${@:2}" "$tmp/$1.pub"; } # KEY OPTION...
copy_key() { cp "$tmp/$1" "$tmp/$2" && cp "$tmp/$1.pub" "$tmp/$2.pub"; }
plain=libssh2
[ ! -e /etc/krb5.conf ] && [ ! -e "/tmp/krb5cc_$UID" ] || plain=openssh
rsa_file=openssh
! pkg-config --atleast-version=1.11 libssh2 || rsa_file=$plain

# --- What a row may say; the rest is as in begin_row ---

config() { printf '%s\n' "$@" >>"$tmp/own_config"; }
identities() { keys=("$@"); }
server() { server_lines=("$@"); }
host_keys() { server_keys=("$@"); }
authorize() { cat "$tmp/$1.pub" >"$tmp/authorized"; }
known() { # [MARKER:]KEY...
	local key
	for key; do
		[[ $key != *:* ]] || printf '@%s ' "${key%:*}"
		echo "${known_as:-[127.0.0.1]:PORT} $(cat "$tmp/${key#*:}.pub")"
	done >"$tmp/known.in"
}
configured_key() { settings="key = \"$tmp/$1\";" ssh_options=(-i "$tmp/$1"); }

begin_row() {
	round=$1 settings='' ssh_options=()
	stop_agent
	rm -rf "$XDG_RUNTIME_DIR"
	mkdir "$XDG_RUNTIME_DIR"
	: >"$tmp/own_config"
	identities good
	authorize good
	known host
	host_keys host
	server
}

# The settings of Debian's own ssh_config come last.
set_up() {
	start_sshd "${server_keys[@]/#/HostKey $tmp/}" "${server_lines[@]}"
	sed "s/:PORT /:$port /" "$tmp/known.in" >"$tmp/known"
	{
		cat "$tmp/own_config"
		printf '%s\n' 'Host *' 'HostName 127.0.0.1' "Port $port" "UserKnownHostsFile $tmp/known" \
		    'IdentityFile none' "${keys[@]/#/IdentityFile $tmp/}" \
		    'SendEnv LANG LC_* COLORTERM NO_COLOR' 'HashKnownHosts yes' 'GSSAPIAuthentication yes'
	} >"$tmp/ssh_config"
	echo "clusters = ( { name = \"c\"; hosts = ( { name = \"alpha\"; observer = \"shell\"; sudo = \"no\"; $settings
	    ssh_config = \"$tmp/ssh_config\"; definitions = [ \"$tmp/alpha/etc\" ]; } ); } );" >"$tmp/c.conf"
}

# Sets $by_ssh to its failed logins.
ask_ssh() { # EXIT-CODE
	local got=0
	set_up
	name=ssh
	ssh -F "$tmp/ssh_config" -o BatchMode=yes -o UpdateHostKeys=no "${ssh_options[@]}" alpha true \
	    >"$tmp/out" 2>"$tmp/err" || got=$?
	[ $got = "$1" ] || fail "exit code $got, not $1"
	by_ssh=$(failed_logins)
}

no_more_failures() { # [BEYOND those of ssh]
	local failed=$(($(failed_logins) - by_ssh))
	[ $failed -le $((by_ssh + ${1:-0})) ] || fail "$failed failed logins, where ssh has $by_ssh"
}

logs_in() { # TRANSPORT [FAILED-LOGINS in three commands]
	ask_ssh 0
	deck 0 c list hosts
	says out "^alpha .* live .*shell/$1"
	[ $# = 1 ] || { deck 0 c list hosts && deck 0 c list hosts; }
	no_more_failures "${2:-0}"
}

refuses() { # REGEX of the reason
	ask_ssh 255
	"$build/xendeck" -c "$tmp/c.conf" list hosts >"$tmp/out" 2>"$tmp/err" && unsafe 'xendeck logs in where ssh refuses'
	name='list hosts'
	says out '^alpha .* refused'
	says err "$1"
	no_more_failures
}

trusts() { # KEY
	local before
	before=$(failed_logins)
	deck 0 c trust alpha
	grep -qF "$(ssh-keygen -lf "$tmp/$1.pub" | cut -d' ' -f2) is already trusted" "$tmp/out" || fail 'not that key'
	[ "$(failed_logins)" = "$before" ] || fail 'it has caused a failed login'
}

does_not_trust() { # REGEX
	cp "$tmp/known" "$tmp/before"
	deck 1 c trust alpha --yes
	says err "$1"
	cmp -s "$tmp/known" "$tmp/before" || fail 'it has stored a key'
}

# --- The table ---

begin_row 'the plain case'
logs_in $plain

begin_row 'an RSA key and an unrelated one in the agent'
identities
authorize rsa
start_agent rsa other
logs_in openssh
deck 0 c info alpha
says out 'cannot use RSA keys'
trusts host

begin_row 'a certificate beside its key'
copy_key other certified
certify certified -n "$(id -un)"
identities certified
server "TrustedUserCAKeys $tmp/ca.pub"
logs_in openssh

begin_row RevokedHostKeys
config "RevokedHostKeys $tmp/host.pub"
refuses 'revoked by file'
does_not_trust 'revoked by file'

begin_row 'a host certificate'
certify host -h -n 127.0.0.1
server "HostCertificate $tmp/host-cert.pub"
known cert-authority:ca
logs_in openssh
trusts host

begin_row 'the certificate of another host'
copy_key host misnamed
certify misnamed -h -n beta
server "HostCertificate $tmp/misnamed-cert.pub"
known cert-authority:ca
refuses 'not a listed principal'
deck 4 c trust alpha
lacks out 'already trusted'

# A forced libssh2 does without other settings and further keys, but ignores no revocation.
begin_row 'libssh2 is forced'
settings='transport = "libssh2";'
config 'Compression yes' 'SetEnv A=b' 'MACs hmac-sha2-512'
identities %C good
start_agent rsa
logs_in libssh2
config "RevokedHostKeys $tmp/host.pub"
set_up
deck 5 c list hosts
says err 'libssh2 cannot honour.*revokedhostkeys.*transport'
[ "$(connections)" = 0 ] || unsafe 'it has connected'

exhaustive || exit 0

# Keys.

begin_row 'a key in the agent, after an unrelated one'
identities
start_agent other good
logs_in $plain

begin_row 'an RSA key file beside an unrelated one'
identities other rsa
authorize rsa
logs_in $rsa_file

begin_row 'a configured key, and an RSA key in the agent'
identities
configured_key good
start_agent rsa
logs_in $plain

begin_row "the named key is the agent's last"
for i in 1 2 3 4 5 6 7 8 9 10 11 12 13; do keygen spare$i; done
start_agent spare{1..13} good
logs_in $plain

begin_row 'too many keys in the agent'
identities
start_agent spare{1..13} good
refuses 'Too many'

begin_row IdentitiesOnly
identities other
config 'IdentitiesOnly yes'
start_agent good rsa
refuses 'rejected|accepts none'

begin_row "a public key names the agent's"
identities good.pub
config 'IdentitiesOnly yes'
start_agent other good
logs_in openssh

begin_row "a configured public key names the agent's"
identities
configured_key good.pub
start_agent other good
logs_in openssh

begin_row 'a certificate in the agent'
identities
start_agent certified
server "TrustedUserCAKeys $tmp/ca.pub"
logs_in openssh

begin_row CertificateFile
identities other
config "CertificateFile $tmp/certified-cert.pub"
server "TrustedUserCAKeys $tmp/ca.pub"
logs_in openssh

begin_row 'a key in PKCS#8'
keygen pkcs8 ecdsa -m PKCS8
identities pkcs8
authorize pkcs8
logs_in openssh

begin_row 'a key that others can read'
copy_key good open
chmod 644 "$tmp/open"
identities open
refuses 'too open.*chmod 600'

begin_row 'a key beside the .pub file of another'
copy_key good mixed
cp "$tmp/other.pub" "$tmp/mixed.pub"
identities mixed
refuses 'accepts none'

begin_row 'an encrypted key'
keygen locked ed25519 -a 1 -N secret
identities locked
authorize locked
refuses ssh-add

begin_row 'a server that demands two keys'
identities other good
cat "$tmp/other.pub" >>"$tmp/authorized"
server 'AuthenticationMethods publickey,publickey'
logs_in $plain

begin_row 'a wrong key'
identities other
refuses authorized_keys
if "$sshd_program" -T -f "$tmp/sshd_config" | grep -q '^persourcepenalties '; then
	until_true 60 grep -q 'penalty' "$tmp/sshd.log" || fail 'sshd does not penalise that'
fi
ask_ssh 255
deck 1 c volume list # it tries the login that its steps would share
no_more_failures

begin_row 'a wrong key, and a server with GSSAPI'
identities other
server 'GSSAPIAuthentication yes'
refuses authorized_keys

begin_row 'a Kerberos ticket may exist'
KRB5CCNAME=$tmp/no-ticket logs_in openssh

begin_row 'a key file by a token that only ssh knows'
identities %C
set_up
copy_key good "$(basename "$(ssh -T -G -F "$tmp/ssh_config" -o ControlPath=/%C alpha | sed -n 's/^controlpath //p')")"
logs_in openssh

# Host keys.

keygen host_ecdsa ecdsa
keygen host_rsa rsa -b 1024

begin_row 'all keys of the host are known'
host_keys host host_ecdsa host_rsa
known host_rsa host_ecdsa host
logs_in $plain

begin_row 'only its RSA key is known'
host_keys host host_rsa
known host_rsa
logs_in $rsa_file
trusts host_rsa

begin_row 'its RSA key is known, and one that it no longer has'
host_keys host host_rsa
known host_rsa host_ecdsa
logs_in $rsa_file

begin_row 'the host is known without its port'
known_as=127.0.0.1 known host
logs_in openssh
trusts host

begin_row 'an unknown host'
known
refuses 'xendeck trust alpha'

begin_row 'a changed host key'
known other
refuses 'changed host key'

begin_row 'a changed host key, by way of ssh'
known other
config 'Compression yes'
refuses 'changed host key'
does_not_trust 'changed host key: SHA256:.* instead of SHA256:'

begin_row '@revoked'
known host revoked:host
refuses revoked
does_not_trust revoked

begin_row 'a known host with a certificate of a revoked authority'
server "HostCertificate $tmp/host-cert.pub"
known host revoked:ca
refuses revoked

begin_row 'an expired host certificate'
copy_key host old_host
certify old_host -h -n 127.0.0.1 -V 20200101:20200102
server "HostCertificate $tmp/old_host-cert.pub"
known cert-authority:ca
refuses 'expired.*renew'

begin_row 'an authority that has not certified the host'
known cert-authority:ca
refuses 'xendeck trust alpha'
deck 0 c trust alpha --yes
deck 0 c list hosts

begin_row 'a missing file of RevokedHostKeys'
config "RevokedHostKeys $tmp/missing"
refuses RevokedHostKeys

begin_row KnownHostsCommand
known
config "KnownHostsCommand /bin/sed \"s/^/%H /\" $tmp/host.pub"
logs_in openssh
trusts host

begin_row 'a known_hosts with a blank in its name'
known
echo "rack $(cat "$tmp/host.pub")" >"$tmp/my hosts"
config "UserKnownHostsFile \"$tmp/my hosts\"" 'HostKeyAlias rack'
logs_in openssh

begin_row NoHostAuthenticationForLocalhost
known
config 'NoHostAuthenticationForLocalhost yes'
logs_in openssh

# Settings.

begin_row 'settings for a person at a terminal'
config 'ForwardAgent yes' 'ServerAliveInterval 30' 'VisualHostKey yes' 'StrictHostKeyChecking accept-new' \
    'HostKeyAlgorithms +ssh-rsa' 'PreferredAuthentications publickey' "ControlPath $tmp/control"
logs_in $plain

begin_row 'a jump host'
config 'Host alpha' 'ProxyJump gate'
logs_in $plain

begin_row 'a jump host, and a host certificate'
config 'Host alpha' 'ProxyJump gate'
server "HostCertificate $tmp/host-cert.pub"
known cert-authority:ca
logs_in openssh
trusts host

begin_row 'an unknown jump host, by way of ssh'
config 'Host alpha' 'ProxyJump gate' 'Compression yes' 'Host gate' 'HostKeyAlias gate'
set_up
does_not_trust 'jump host.*log in there with ssh'

for setting in 'Compression yes' 'BindAddress 127.0.0.1' 'Ciphers aes256-gcm@openssh.com' 'SetEnv A=b' \
    'MACs hmac-sha2-512-etm@openssh.com' 'KexAlgorithms ecdh-sha2-nistp384' 'RekeyLimit 1M' 'CheckHostIP yes'; do
	begin_row "$setting"
	config "$setting"
	logs_in openssh
done

for setting in 'PubkeyAuthentication no' 'PreferredAuthentications password' 'PubkeyAcceptedAlgorithms -ssh-ed25519'; do
	begin_row "$setting"
	config "$setting"
	refuses 'accepts none'
done

# What only a connection shows costs one failed login, and not one for each command.

begin_row 'a server with only AEAD ciphers'
server 'Ciphers chacha20-poly1305@openssh.com'
logs_in openssh 1

begin_row 'a key that the agent restricts to this host'
identities
start_agent
echo "alpha $(cat "$tmp/host.pub")" >"$tmp/destinations"
ssh-add -q -H "$tmp/destinations" -h alpha "$tmp/good"
logs_in openssh 1
exit $bad
