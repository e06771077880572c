#!/bin/bash
# xendeck vnc: a VM's screen at a port of this machine, shown by a viewer where
# there is a display; and every reason why not, in one sentence.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
export PATH=$tmp/bin:$PATH
unset DISPLAY WAYLAND_DISPLAY SSH_CONNECTION

refuses() { # CODE REGEX ARGS...: in one line
	local code=$1 text=$2
	shift 2
	deck "$code" c "$@"
	says err "$text"
	one_sentence
}

offer() { # ARGS...: until its address is there, which becomes $port
	begin -c "$tmp/c.conf" vnc "$@"
	until_true 60 has_port || fail 'no address'
}
has_port() {
	port=$(sed -n 's/^127\.0\.0\.1:\([0-9]*\)$/\1/p' "$tmp/out")
	[ -n "$port" ]
}

greeting() {
	(exec 3<>"/dev/tcp/127.0.0.1/$port" && timeout 20 head -c 12 <&3) \
	    2>/dev/null
}

conf() { # MORE
	cat > "$tmp/c.conf" <<-CONF
		$1
		clusters = (
			{ name = "prod"; hosts = ( { name = "a"; transport = "sim"; } ); },
			{ name = "lab"; read_only = true; hosts = (
				{ name = "c"; transport = "sim"; } ); } );
		simulator = {
			hosts = (
				{ name = "a"; memory = "8 GiB"; cpus = 4; },
				{ name = "c"; memory = "8 GiB"; cpus = 4; } );
			vms = (
				{ name = "win one"; host = "a"; type = "hvm"; },
				{ name = "web"; host = "a"; },
				{ name = "off"; host = "a"; dormant = true; },
				{ name = "lab1"; host = "c"; type = "hvm"; } );
		};
		CONF
}

# --- Why not
conf ''
refuses 1 'web has no VNC server' vnc web
refuses 1 'off is not running' vnc off
refuses 1 "no VM is called 'nix'" vnc nix
refuses 4 'read-only' vnc lab1
refuses 4 'read-only' --read-only vnc 'win one'
refuses 2 'missing VM' vnc
refuses 2 'needs a number from 1 to 65535' vnc web --on-port 70000
refuses 2 'missing PORT' vnc web --on-port

# --- At a port, until ^C
offer 'win one'
[ "$(greeting)" = 'RFB 003.008' ] || fail "no greeting at $port"
[ "$(greeting)" = 'RFB 003.008' ] || fail "no second greeting"
says err 'There is no display here: point a VNC viewer at it\.$'
says err "^    ssh -L $port:127.0.0.1:$port [^ ]*$(uname -n)$"
says err 'until \^C'
refuses 1 "port $port of this machine cannot be used" vnc 'win one' \
    --on-port "$port"
kill -TERM "$pid"
ends 0

# One that nobody else who runs this takes by himself.
free=$((20000 + RANDOM % 10000))
SSH_CONNECTION='192.0.2.1 50022 192.0.2.7 22' offer 'win one' --on-port "$free"
[ "$port" = "$free" ] || fail "another port: $port"
says err "^    ssh -L $free:127.0.0.1:$free [^ ]*@192.0.2.7$"
kill -TERM "$pid"
ends 0
[ -z "$(greeting)" ] || fail "the port is still open"

# --- In a viewer, which ends it
mkdir "$tmp/bin"
cat > "$tmp/bin/vncviewer" <<-'SH'
	#!/bin/bash
	exec 3<>"/dev/tcp/127.0.0.1/${2#127.0.0.1::}"
	head -c 12 <&3 > "$HOME/seen"
	echo "$*" >> "$HOME/seen"
	[ ! -e "$HOME/break" ] || { echo 'no such colour' >&2; exit 3; }
	SH
chmod 755 "$tmp/bin/vncviewer"
export DISPLAY=:99
offer 'win one'
ends 0
says err '^xendeck: vncviewer shows the screen of win one'
printf 'RFB 003.008\n-shared 127.0.0.1::%s\n' "$port" | cmp -s - "$tmp/seen" ||
    fail "the viewer saw: $(cat "$tmp/seen")"
touch "$tmp/break"
offer 'win one'
ends 1
says err 'vncviewer failed: no such colour$'

rm "$tmp/seen"
offer 'win one' --no-viewer
[ "$(greeting)" = 'RFB 003.008' ] || fail "no greeting"
[ ! -e "$tmp/seen" ] || fail "a viewer was started"
kill -TERM "$pid"
ends 0

conf 'vnc_viewer = "bash -c '\''echo \"$0 $1\" > \"$HOME/own\"'\'' {port} {name}";'
offer 'win one'
ends 0
[ "$(cat "$tmp/own")" = "$port win one" ] ||
    fail "its own viewer: $(cat "$tmp/own")"
conf 'vnc_viewer = "vncviewer {display}";'
refuses 3 'vnc_viewer.*not one of \{port\}' config check
exit $bad
