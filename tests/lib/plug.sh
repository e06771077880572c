# shellcheck shell=bash disable=SC2154
# Mock plugs on loopback, and the agent for them in PATH. Source it after verbs.sh.
plug_pids=()

start_plug() { # NAME KIND
	python3 -IS tests/lib/plug.py "$2" "$tmp/$1" 127.0.0.1 0 2>"$tmp/$1.log" &
	plug_pids+=($!)
	until [ -s "$tmp/$1/port" ]; do
		kill -0 $! || fail "no plug: $(<"$tmp/$1.log")"
		sleep 0.05
	done
}
stop_plugs() { kill "${plug_pids[@]}"; }
address_of() { echo "127.0.0.1:$(<"$tmp/$1/port")"; } # NAME
mac_of() { cat "$tmp/$1/mac"; } # NAME

# As make install would.
install -D backends/fence/fence_plug.sh "$tmp/prefix/sbin/fence_plug"
mkdir "$tmp/prefix/bin"
ln -s "$build/xendeck" "$tmp/prefix/bin"
PATH=$tmp/prefix/sbin:$tmp/prefix/bin:$PATH
