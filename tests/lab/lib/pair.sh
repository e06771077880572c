# shellcheck shell=bash disable=SC2154,SC2016
# What a pair of hosts must survive after `ha enable`. The guest $guests writes
# records to $disk, at $address. xendeck here only passes commands on.

# Each question takes seconds from the hosts' one CPU.
spaced() { "$@" || { sleep "${pause:-10}" && false; }; }
soon() { eventually 420 spaced "$@"; }

status_says() { soon says "$1" xd ha status; }
is_protected() { status_says "$1 fails: $guests .*would restart"; }
runs_guard() { on "$1" systemctl -q is-active xendeck-ha-guard; }
guard_log() { on "$1" journalctl -b -o cat -u xendeck-ha-guard; }
is_back() { lab up "$1" && is_protected "$2"; } # HOST GUEST'S-HOST

# A round of replication may hold the guest, which is the only refusal to wait for.
ends_when_free() { # REGEX COMMAND...
	soon is_accepted "${@:2}"
	cat "$tmp/out"
	[ "$code" = 0 ] && grep -qE -- "$1" "$tmp/out"
}
is_accepted() {
	code=0
	xd "$@" >"$tmp/out" 2>&1 || code=$?
	[ $code = 0 ] || ! grep -q 'is locked by' "$tmp/out"
}

# Emulated hosts need more patience than the defaults. Alarms go to /var/alarms.
pair_settings() {
	for h in alpha beta; do
		on $h 'printf "#!/bin/sh\nenv >>/var/alarms\n" >/usr/local/bin/alarm; chmod +x /usr/local/bin/alarm; sync'
	done
	sed -i '0,/name = "[^"]*";/ s//& fence_delay = "20 s"; max_downtime = "120 s";/' "$conf"
	echo 'refresh = "15 s"; stale = "120 s";
	    actions = ( { type = "script"; command = "/usr/local/bin/alarm"; alarms = [ "ha-*" ]; } );' >>"$conf"
}

# Hosts with another release of Debian than this machine need a package.
pair_package() {
	[ -n "${XENDECK_LAB_SUITE:-}" ] || return 0
	install -Ds "$("$lab_dir/agent" "$build" xendeck)" "$tmp/package/usr/bin/xendeck"
	mkdir "$tmp/package/DEBIAN"
	printf '%s\n' 'Package: xendeck' 'Version: 0' 'Architecture: amd64' 'Maintainer: xendeck' \
	    'Description: only the program' >"$tmp/package/DEBIAN/control"
	dpkg-deb -Znone -b "$tmp/package" >/dev/null
	for h in alpha beta; do on $h 'cat >x.deb; dpkg -i x.deb >/dev/null' <"$tmp/package.deb"; done
}

# Sets $replicated to a record that the replica has.
replicate() {
	replicated=$(eventually 120 seen)
	check "its replica is updated" ends_when_free 'sent .* to the replica' replicate "$guests"
}

restarts_on() { # HOST
	check "it restarts on $1" soon guest_runs "$1" "$guests"
	check "with every record up to $replicated" has_records "$1" "$disk" "$replicated"
	echo "$replicated" >"$tmp/seen-$address"
	check "and writes on" writer_resume "$1" "$guests" "$address"
}

moves_to() { # HOST
	check "the guest moves to $1, live" ends_when_free . migrate "$guests" --to "$1" --with-disks --yes
	check "without a gap" records_whole "$address" "$1" "$disk"
	check "and is protected" is_protected "$1"
}

loses_power() { # HOST PEER
	check "guard runs beside the guest on $1" runs_guard "$1"
	replicate
	lab power "$1" off
	restarts_on "$2"
	check "Pacemaker has fenced $1" says "$1.*success" on "$2" stonith_admin --history "$1"
}

# HOST is off, and the guest has failed over to PEER.
boots_alone() { # HOST PEER
	replicated=$(eventually 120 seen)
	lab power "$2" off
	kill -STOP "${bmcs[@]}" # or they would prove that, and guard would start unaided
	lab up "$1"
	check "$2 dies too, and $1 boots alone" status_says "failover $2 --confirm-down $2"
	check "it raises an alarm" soon says 'guard is not running' on "$1" cat /var/alarms
	check "and starts no guard" not runs_guard "$1"
	check "nor the guest" not guest_runs "$1" "$guests"
	check "an operator confirms that $2 is down" says 'confirmed down' xd failover "$2" --confirm-down "$2" --yes
	kill -CONT "${bmcs[@]}"
	check "guard starts then" soon runs_guard "$1"
	check "and is to start the guest" ends 0 . xd config set "vm.$guests.autostart" yes --yes
	check "but not from the old disks" soon says 'may have a newer copy' guard_log "$1"
	lab up "$2"
	restarts_on "$2"
	check "only there" not guest_runs "$1" "$guests"
	check "and is protected again" is_protected "$2"
}

# Figures for performance.md, after a failover to HOST.
print_failover() { # HOST
	on "$1" python3 - <<-'END'
	import sqlite3
	db = sqlite3.connect("/var/lib/xendeck/journal.db")
	job = "SELECT key FROM job WHERE key IN (SELECT job FROM step WHERE arg2 = 'promote') ORDER BY id DESC LIMIT 1"
	steps = db.execute(f"SELECT began_ms, ended_ms, outcome FROM step WHERE job = ({job}) AND began_ms ORDER BY 1").fetchall()
	for began, ended, text in steps: print(f"# {(began - steps[0][1]) / 1000:6.1f} to {(ended - steps[0][1]) / 1000:6.1f} s after the fence: {text}")
	END
}

print_xl_create() { # HOST: it ends the guest's run
	on "$1" "xl destroy $guests; TIMEFORMAT='# %1R s: xl create'; time xl create -q /etc/xen/$guests.cfg" 2>&1
}
