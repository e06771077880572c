#!/bin/bash
# The verbs alarms and top as scripts use them: exit codes, lines that can be
# taken apart, pipes that end early, and who starts the wall screen.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

world() { # MORE FAULTS
	cat <<CONF
simulator = {
	hosts = ( { name = "h1"; memory = "8 GiB"; }, { name = "h2"; } );
	vms = ( { name = "big \\"ü\\""; host = "h1"; memory = "7 GiB"; },
	    { name = "v2"; host = "h2"; }, { name = "v3"; host = "h2"; } );
	faults = ( $2 );
};
alarms = { $1 };
CONF
}

# --- alarms
world 'host_memory = 0;' '' > "$tmp/calm.conf"
deck 0 calm alarms
says out '^No alarm\.$'
deck 0 calm alarms --json
silent out
expect 6 --demo alarms
says out '^warning +health-warning +habicht.*raid md0'
expect 2 --demo alarms x
expect 3 alarms

world '' '{ at = "0 s"; what = "crash"; vm = "v2"; },
    { at = "0 s"; what = "duplicate"; vm = "v3"; to = "h1"; }' > "$tmp/w.conf"
deck 6 w alarms
says out '^ALARM +vm-crashed +v2 crashed on h2$'
world 'host_memory = 80; host_memory_clear = 70;' '' > "$tmp/m.conf"
deck 6 m alarms
says out '^warning +host-memory +h1: [0-9]+ % of its memory'
deck 6 m alarms --json
says out '^\{ "kind": "host-memory", "level": "warning", "cluster": "simulated", "host": "h1", "since": "[0-9T:-]+Z", "percent": [0-9]+\.[0-9], "limit": 80, "text": "h1: [^"]+", "subject": "h1", "since_ms": [0-9]+ \}$'
[ "$(wc -l < "$tmp/out")" = 1 ] || fail 'more than one line'
world '' '{ at = "0 s"; what = "crash"; vm = "big \"ü\""; }' > "$tmp/q.conf"
deck 6 q alarms --json
says out '"kind": "vm-crashed", .*"vm": "big \\"\\u00fc\\"", "uuid"'
world '' '{ at = "0 s"; what = "break"; host = "h2"; }' > "$tmp/b.conf"
deck 6 b alarms
says out '^ALARM +host-down +h2 is unreachable'

# --- top
expect 0 --demo top -n 2 -d 0.5
[ "$(grep -c '^TIME ' "$tmp/out")" = 2 ] || fail 'not two blocks'
awk '/^TIME / { if (NF != 14) exit 1; next } NF == 0 { next }
    NF < 14 || $1 !~ /^[0-9-]+T[0-9:]+Z$/ || $5 !~ /^[0-9.]+$|^-$/ ||
    $13 !~ /^[0-9a-f-]+$/ || length($13) != 36 { exit 1 }' "$tmp/out" ||
    fail 'a line has other columns'
awk '/^TIME/ { last = 1e9; next } NF { if ($5 + 0 > last) exit 1; last = $5 }' \
    "$tmp/out" || fail 'not the busiest first'
expect 0 --demo top -n 1 -d 1 name=web1
[ "$(wc -l < "$tmp/out")" = 2 ] || fail 'does not filter'
says out ' web1$'
expect 2 --demo top stat:running
expect 2 --demo top -n 0
expect 2 --demo top -d never
expect 2 --demo top -n
deck 5 b top -n 1 -d 1
says out ' v2$|^TIME'

# A reader that leaves, and ^C: it ends at once, without a word.
name='a reader that leaves'
timeout 60 "$build/xendeck" --demo top -d 0.2 2> "$tmp/err" | head -n 3 \
    > "$tmp/out"
rc=${PIPESTATUS[0]}
[ "$rc" = 0 ] || fail "exit code $rc"
silent err
begin --demo top -d 0.2
until_true 60 [ -s "$tmp/out" ] || fail 'printed nothing'
kill -TERM "$pid" # bash starts children in the background deaf to SIGINT
ends 143
silent err

# --- watch: beside the program, else in PATH, else a sentence
expect 1 --demo watch
says err 'xendeck-watch: .*terminal'
expect 2 --demo watch --page x
mkdir "$tmp/alone" "$tmp/path"
cp "$build/xendeck" "$tmp/alone/xendeck"
name='no wall screen'
PATH=/nonexistent "$tmp/alone/xendeck" --demo watch 2> "$tmp/err"
[ $? = 1 ] || fail 'wrong exit code'
says err 'xendeck-watch cannot be started.*Install the xendeck package'
printf '#!/bin/sh\necho "args: $*"\n' > "$tmp/path/xendeck-watch"
chmod +x "$tmp/path/xendeck-watch"
name='a wall screen in PATH'
PATH=$tmp/path:$PATH "$tmp/alone/xendeck" -c "$tmp/a b.conf" --mono --ascii \
    watch --page 5 > "$tmp/out" 2> "$tmp/err"
says out "^args: -c $tmp/a b.conf --ascii --theme mono --page 5$"

exhaustive || exit $bad

round='more alarms than xendeck follows: one for each VM and store'
cat > "$tmp/many.conf" <<CONF
simulator = { generate = { clusters = 1; hosts = 20; vms = 520; }; };
backups = ( { match = "*"; every = "1 h"; stores = [ "a", "b", "c", "d" ]; } );
stores = (
	{ name = "a"; location = "$tmp/a"; }, { name = "b"; location = "$tmp/b"; },
	{ name = "c"; location = "$tmp/c"; }, { name = "d"; location = "$tmp/d"; } );
CONF
deck 6 many alarms
[ "$(wc -l < "$tmp/out")" = 2000 ] || fail 'expected 2000 alarms'
says err 'further alarms are not listed: [1-9][0-9]'
untold=$(sed -n 's/.*further alarms are not listed: //p' "$tmp/err")
deck 6 many status
says out " $((2000 - 3 + untold)) more"
deck 6 many doctor
says out 'Further alarms are not listed: [1-9][0-9]'
exit $bad
