# shellcheck shell=bash disable=SC2034,SC2154
# Dom0s that are directories (tests/fixtures/bin/dom0), for checks that let the
# real program act: sourced with $tmp set; the worlds are $tmp/NAME.

# link_tools PROGRAM FOLDER NAME...: as ln -sf for each name, but in one process.
link_tools() {
	/usr/bin/perl -e 'my $program = shift; chdir shift or die "$!\n";
	    for (@ARGV) { unlink; symlink $program, $_ or die "$_: $!\n" }' "$@"
}

# world NAME: a host without guests.
world() {
	mkdir -p "$tmp/$1/bin" "$tmp/$1/doms" "$tmp/$1/etc" "$tmp/$1/peers"
	link_tools "$PWD/tests/fixtures/bin/dom0" "$tmp/$1/bin" xl xentop xenstore-{read,ls,watch} ssh sudo id
	ln -sf "$PWD/tests/fixtures/bin/own-ls" "$tmp/$1/bin/ls"
	echo "$1" > "$tmp/$1/host"
	: > "$tmp/$1/acts"
	[ "$1" != beta ] || : > "$tmp/$1/json-c" # so each story meets both layouts
}

# guest WORLD NAME: a definition there. Like most real ones, it has no UUID, unless
# the check sets uuids=yes.
guest() {
	{
		echo "name = \"$2\""
		[ -z "${uuids:-}" ] || echo "uuid = \"$(</proc/sys/kernel/random/uuid)\""
		printf '%s\n' 'memory = 128' 'vcpus = 1'
	} > "$tmp/$1/etc/$2.cfg"
}

# runs WORLD NAME: as if it had been started long ago.
runs() {
	local id uuid
	id=$(($(cat "$tmp/$1/next" 2>/dev/null || echo 0) + 1))
	echo $id > "$tmp/$1/next"
	: > "$tmp/$1/ran.$id"
	uuid=$(sed -n 's/^uuid = "\(.*\)"/\1/p' "$tmp/$1/etc/$2.cfg")
	echo "$2 131072 1 ${3:--b----} ${uuid:-$(</proc/sys/kernel/random/uuid)}" > "$tmp/$1/doms/$id"
}

# count WORLD REGEX: how often that was done.
count() { grep -cE "^[0-9.]+ $2" "$tmp/$1/acts"; }

# domains WORLD: names and states of what runs.
domains() {
	local f
	for f in "$tmp/$1"/doms/*; do
		[ ! -e "$f" ] || cut -d' ' -f1,4 "$f"
	done | sort | tr '\n' ',' 
}

# The records of runs have the VMs' locks, which no other check may meet. An isolated
# check has a /run of its own for them.
own_records() {
	records_root=
	[ -z "${CHECK_ISOLATED:-}" ] || return 0
	records_root=$tmp/run-records
	install -d -m 1777 "$records_root"/{run,tmp}
}

# serve WORLD...: makes them reachable; sets $port, and $sshd for unserve. A login has
# $serve_env, and UPDATE_ROOT if its world has a folder "root". tests/run sets
# LOGINS=mock; a check that is about SSH sets LOGINS=real first.
serve() {
	if [ "${LOGINS:-real}" = real ]; then serve_sshd "$@"; else serve_mock "$@"; fi ||
	    { echo "FAILED: cannot serve $*"; exit 1; }
}

# tests/fixtures/bin/ssh comes first in PATH. As behind an sshd, a command has a
# session and an environment of its own. The port is one that no real sshd has.
serve_mock() {
	local w
	own_records
	mkdir -p "$tmp/masters" "$tmp/mock"
	install /dev/fd/0 "$tmp/login" <<-X || return
		#!/bin/sh
		cd "\$1" || exit 255
		root=
		[ ! -d root ] || root=UPDATE_ROOT=\$1/root
		exec setsid -w env -i --default-signal HOME="\$1" USER=$(id -un) FAKE="\$1" \\
		    COPIES_DIR="\$1/copies" GATE_ROOT="\$1/gates" FILTER_ROOT="\$1/filter" LIBVIRT_ROOT="\$1" \$root MOCK_HOSTS="$tmp" \\
		    RECORDS_ROOT="$records_root" PATH="$tmp/$1/bin:$PATH" ${serve_env:-HEALTH_ROOT=/nonexistent} sh -c "\$2"
	X
	ln -sf "$PWD/tests/fixtures/bin/ssh" "$tmp/mock"
	export MOCK_HOSTS=$tmp PATH=$tmp/mock:$PATH
	{
		flock 9
		sleep infinity &
	} 9> "$tmp/power"
	sshd=$! port=2 mock_transport='transport = "openssh"; '
	for w; do
		ln -f "$tmp/power" "$tmp/$w/power"
		: > "$tmp/$w/key"
	done
	: > "$tmp/known"
}

# A real sshd on loopback that is all of them, told apart by their keys.
serve_sshd() {
	local w
	own_records
	[ -e "$tmp/host" ] || ssh-keygen -q -t ed25519 -N '' -f "$tmp/host"
	for w; do
		[ -e "$tmp/$w/key" ] || ssh-keygen -q -t ed25519 -N '' -f "$tmp/$w/key"
		[ ! -d "$tmp/$w/root" ] || printf 'environment="UPDATE_ROOT=%s",' "$tmp/$w/root"
		printf 'environment="%s",' "LIBVIRT_ROOT=$tmp/$w" "GATE_ROOT=$tmp/$w/gates" "FILTER_ROOT=$tmp/$w/filter"
		echo "environment=\"FAKE=$tmp/$w\",environment=\"COPIES_DIR=$tmp/$w/copies\" $(cat "$tmp/$w/key.pub")"
	done > "$tmp/authorized"
	[ "$(id -u)" != 0 ] || mkdir -p /run/sshd
	for _ in 1 2 3 4 5 6 7 8; do
		port=$((20000 + RANDOM % 20000))
		cat > "$tmp/sshd_config" <<-X
			ListenAddress 127.0.0.1:$port
			HostKey $tmp/host
			KexAlgorithms curve25519-sha256
			AuthorizedKeysFile $tmp/authorized
			PermitUserEnvironment FAKE,COPIES_DIR,GATE_ROOT,FILTER_ROOT,UPDATE_ROOT,LIBVIRT_ROOT
			StrictModes no
			PidFile none
			UsePAM no
			PasswordAuthentication no
			KbdInteractiveAuthentication no
			MaxStartups 1000
			SetEnv PATH=$tmp/$1/bin:$PATH SHLVL=5 RECORDS_ROOT=$records_root ${serve_env:-HEALTH_ROOT=/nonexistent}
		X
		! serve_again || break
	done
	sed "s/^/[127.0.0.1]:$port /" "$tmp/host.pub" > "$tmp/known"
	kill -0 $sshd
}

serve_again() { # on the same port
	: > "$tmp/sshd.log"
	/usr/sbin/sshd -D -e -f "$tmp/sshd_config" 2> "$tmp/sshd.log" &
	sshd=$!
	for _ in $(seq 1200); do
		! grep -q 'Server listening' "$tmp/sshd.log" || return 0
		kill -0 $sshd 2>/dev/null || return 1
		sleep 0.05
	done
	return 1
}

# greet: from now on, each login first prints text on both streams. It ends without a
# newline, and with a part of the opening mark.
greet() {
	local greeting='echo Production system; printf xendeck-; printf Production >&2'
	if [ -n "${MOCK_HOSTS:-}" ]; then
		sed -i "1a $greeting" "$tmp/login"
	else
		unserve
		echo "ForceCommand $greeting; eval \"\$SSH_ORIGINAL_COMMAND\"" >> "$tmp/sshd_config"
		serve_again
	fi
}

# hang_up: all that is connected is not any more.
hang_up() {
	local sessions
	sessions=$(pgrep -P "$sshd") || return 0
	# From OpenSSH 9.8 on, a child of each holds the connection.
	# shellcheck disable=SC2086,SC2046
	kill -9 $(pgrep -P "${sessions//$'\n'/,}" sshd) $sessions || true
}

# unserve: nor will be.
unserve() {
	local last=${sshd:-}
	[ -n "$last" ] || return 0
	[ -z "${MOCK_HOSTS:-}" ] || rm -f "$tmp"/*/power
	kill -STOP "$last"
	hang_up
	kill -9 "$last"
	wait "$last" 2>/dev/null || true
	sshd=
}
# shellcheck disable=SC2317 # the exit trap of verbs.sh calls it
at_end() { unserve; }

# Each host looks for its links in a /sys and a /dev of its own, in WORLD/root.
own_links() {
	# shellcheck disable=SC2016 # for the host's shell
	printf '#!/bin/sh\nLINKS_ROOT=$FAKE/root exec /bin/sh "$@"\n' >"$tmp/alpha/bin/sh"
	chmod +x "$tmp/alpha/bin/sh"
}

# hosts WORLD...: them in the configuration, of one cluster
hosts() {
	local w comma=
	for w; do
		printf '%s{ name = "%s"; address = "127.0.0.1"; port = %s; user = "%s"; sudo = "no"; observer = "shell"; key = "%s"; known_hosts = "%s"; definitions = [ "%s" ]; migration_address = "%s"; %s }' \
		    "$comma" "$w" "$port" "$(id -un)" "$tmp/$w/key" \
		    "$tmp/known" "$tmp/$w/etc" "$w" "${mock_transport:-}${host_more:-}"
		comma=', '
	done
}
