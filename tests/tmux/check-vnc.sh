#!/bin/bash
# A VM's screen from the console: one key opens a port that leads to it, and
# closes it again; a viewer is started where there is a display, and never writes
# on the terminal.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
export XENDECK_SIM_QUIET=1

mkdir "$work/bin"
cat > "$work/bin/vncviewer" <<-SH
	#!/bin/bash
	echo 'viewers talk'
	echo 'viewers talk' > /dev/tty
	exec 3<>"/dev/tcp/127.0.0.1/\${2#127.0.0.1::}"
	head -c 12 <&3 > "$work/seen"
	sleep 100 & wait
	SH
chmod 755 "$work/bin/vncviewer"

greeted() { # PORT
	[ "$( (exec 3<>"/dev/tcp/127.0.0.1/$1" && timeout 20 head -c 12 <&3) \
	    2>/dev/null)" = 'RFB 003.008' ]
}

# Whether the console has a port open: its number alone may be somebody else's by
# now.
listens() {
	local inode

	for inode in $(find "/proc/$(console_pid)/fd" -lname 'socket:*' \
	    -printf '%l\n' | tr -dc '0-9\n'); do
		awk -v i="$inode" '$4 == "0A" && $10 == i { found = 1 }
		    END { exit !found }' /proc/net/tcp && return
	done
	return 1
}

listens_not() {
	! listens
}

start 80 24
run "env -u DISPLAY -u WAYLAND_DISPLAY -u SSH_CONNECTION $xendeck --demo"
wait_for_demo
keys -l ':win-ad1'
keys Enter
wait_for '^>.*win-ad1'
keys V
wait_for 'The screen of win-ad1 is at 127\.0\.0\.1:[0-9]+ on this machine\.'
wait_for 'There is no display here: point a VNC viewer at it\.'
wait_for '1 VNC'
port=$(screen | sed -n 's/.*127\.0\.0\.1:\([0-9]*\) on this.*/\1/p')
greeted "$port" || fail "nothing answers at port $port"
listens || fail "the console has no port"
keys Escape
wait_gone 'no display'
keys V
wait_for 'Its screen is closed'
wait_gone '1 VNC'
until_true listens_not || fail "port $port is still open"
quit_demo q

run "clear; DISPLAY=:99 PATH=$work/bin:\$PATH $xendeck --demo"
wait_for_demo
keys -l ':win-ad1'
keys Enter
wait_for '^>.*win-ad1'
keys V
wait_for 'vncviewer shows win-ad1'
until_true test -s "$work/seen" || fail "the viewer saw nothing"
keys C-l
wait_for '1 VNC'
shows 'viewers talk' && fail "the viewer wrote on the terminal"
keys q
wait_for 'quit and close them'
keys Down Enter
wait_for 'ended:0'
