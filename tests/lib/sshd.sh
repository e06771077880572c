# shellcheck shell=bash disable=SC2034,SC2154
# A real sshd on loopback that is the mock host alpha, with its penalties on where it has
# them. Source it after verbs.sh and dom0.sh.
#
# $OTHER_SSHD and $OTHER_SSH may each name the root of another Debian, to take that program
# from there.

sshd_program=/usr/sbin/sshd other_paths=
sshd='' agent=''

# Writes a wrapper into $tmp/borrowed. ssh starts its argv[0] again for a jump host.
borrow() { # ROOT PROGRAM
	local loaders=("$1"/usr/lib/*/ld-linux*.so.?)
	[ -x "$1$2" ] || fail "$1 has no $2"
	install -D /dev/fd/0 "$tmp/borrowed/${2##*/}" <<END
#!/bin/sh
exec "${loaders[0]}" --argv0 "\$0" --library-path "${loaders[0]%/*}" "$1$2" "\$@"
END
}
if [ -n "${OTHER_SSHD:-}" ]; then
	for program in /usr/sbin/sshd /usr/lib/openssh/sshd-{session,auth}; do borrow "$OTHER_SSHD" "$program"; done
	sshd_program=$tmp/borrowed/sshd
	other_paths="SshdSessionPath $tmp/borrowed/sshd-session"$'\n'"SshdAuthPath $tmp/borrowed/sshd-auth"
fi
if [ -n "${OTHER_SSH:-}" ]; then
	borrow "$OTHER_SSH" /usr/bin/ssh
	PATH=$tmp/borrowed:$PATH
fi

keygen() { # NAME [TYPE [OPTION...]]
	ssh-keygen -q -N '' -C "$1" -f "$tmp/$1" -t "${2:-ed25519}" "${@:3}" || fail "no key $1"
}

stop_sshd() {
	[ -z "$sshd" ] || { kill "$sshd" && wait "$sshd"; }
	sshd=
}

has_started() { grep -q 'Server listening' "$tmp/sshd.log" || ! kill -0 "$sshd" 2>/dev/null; }

# A new one has no penalties yet. It keeps the port if it can.
start_sshd() { # LINE of sshd_config...
	stop_sshd
	[ "$EUID" != 0 ] || mkdir -p /run/sshd
	for _ in 1 2 3 4 5 6 7 8; do
		: "${port:=$((20000 + RANDOM % 10000))}"
		printf '%s\n' "$@" "$other_paths" "ListenAddress 127.0.0.1:$port" "AuthorizedKeysFile $tmp/authorized" \
		    'StrictModes no' 'PidFile none' 'UsePAM no' 'LogLevel VERBOSE' 'PasswordAuthentication no' \
		    'KbdInteractiveAuthentication no' \
		    "SetEnv PATH=$tmp/alpha/bin:$PATH SHLVL=5 FAKE=$tmp/alpha COPIES_DIR=$tmp/alpha/copies FILTER_ROOT=$tmp/alpha/filter HEALTH_ROOT=/nonexistent" \
		    >"$tmp/sshd_config"
		: >"$tmp/sshd.log"
		"$sshd_program" -D -e -f "$tmp/sshd_config" 2>>"$tmp/sshd.log" &
		sshd=$!
		pause=0.01 until_true 60 has_started
		! grep -q 'Server listening' "$tmp/sshd.log" || return 0
		port='' sshd=''
	done
	fail "sshd does not start: $(cat "$tmp/sshd.log")"
}

connections() { grep -ac '^Connection from' "$tmp/sshd.log" || :; }

# The connections that have not logged in. sshd penalises each of them.
failed_logins() { echo $(($(connections) - $(grep -ac '^Accepted publickey for ' "$tmp/sshd.log"))); }

stop_agent() {
	[ -z "$agent" ] || { kill "$agent" && wait "$agent"; }
	agent='' SSH_AUTH_SOCK=''
}

agent_answers() { ssh-add -l >/dev/null 2>&1 || [ $? = 1 ]; }

start_agent() { # KEY...
	local key
	stop_agent
	SSH_AUTH_SOCK=$tmp/agent
	ssh-agent -D -a "$SSH_AUTH_SOCK" >/dev/null 2>&1 &
	agent=$!
	pause=0.01 until_true 60 agent_answers || fail 'ssh-agent does not start'
	for key; do ssh-add -q "$tmp/$key" || fail "ssh-agent refuses $key"; done
}
