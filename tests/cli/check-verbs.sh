#!/bin/bash
# The verbs as a script sees them: what they print where, and their exit codes.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

expect 0 --version
says out '^xendeck [0-9]+\.[0-9]+'
expect 0 help --all
says out 'config check'
expect 2 --bogus
expect 2 lst
says err 'did you mean'
expect 2 sotp web1
says err "unknown command 'sotp'; did you mean \"stop\"\?"
expect 2 --demo
says err 'needs a terminal'

expect 3 list
says err 'no configuration'
says err 'xendeck --demo'
deck 3 nothing list
says err 'nothing.conf'

# Options are as good behind the verb; a verb's own words are not taken.
expect 0 list hosts --demo
says out '^adler '
expect 3 config check -c "$tmp/nothing.conf"
says err 'nothing.conf'
expect 3 list "--config=$tmp/nothing.conf"
says err 'nothing.conf'
expect 2 list -c
says err 'config needs a value'
expect 2 list --demo --bogus
says err 'bogus'
# Who asks about one verb is not told of all.
expect 0 shutdown --help
says out '--hard +destroy VMs still running after --timeout'
lacks out '--confirm-down'
expect 0 start --help
says out '--confirm-down VM +confirm that this VM runs nowhere else'
for words in 'list --help' 'help list' '--help list'; do
	# shellcheck disable=SC2086
	expect 0 $words
	says out '^usage: xendeck list '
	says out 'current metrics'
	lacks out migrate
done
expect 0 help
says out '^usage: xendeck \[OPTIONS\]'
says out '7 result unknown'
expect 2 help lst
says err 'did you mean "list"'

cat > "$tmp/bad.conf" <<'X'
refrsh = "1 s";
clusters = ( { name = "c"; hosts = (
	{ name = "a"; address = "192.0.2.1"; port = 70000; },
	{ name = "a"; address = "192.0.2.2"; reserve = 5000000000; } ); } );
X
expect 3 config check "$tmp/bad.conf"
says err 'bad.conf:1: .*did you mean "refresh"'
says err 'bad.conf:3: .*port'
says err 'bad.conf:4: .*"a"'
says err 'bad.conf:4: .*(5000000000|reserve)'
printf 'refresh = "soon";\n\ncolumns = [ "name",\n"stat" ];\n' > "$tmp/cols.conf"
expect 3 config check "$tmp/cols.conf"
says err 'cols.conf:1: "refresh"'
says err 'cols.conf:3: .*"stat"; did you mean "state"'
for f in share/examples/*.conf; do
	expect 0 config check "$f"
	expect 0 config check -v "$f"
	cp "$tmp/out" "$tmp/printed.conf"
	expect 0 config check "$tmp/printed.conf"
done

expect 0 --demo list
says out '^VM +HOST +STATE'
says out 'running'
expect 0 --demo list hosts
says out '^HOST +CLUSTER +STATE'
says out ' live '
expect 0 --demo list host
says out '^HOST +CLUSTER +STATE'
says out ' live '
expect 0 --demo list vm
says out ' running '
expect 1 --demo list hsots
says err 'no VM matches "hsots"'
expect 0 --demo list hosts state:refused
says err 'no host matches "state:refused"'
vm=$(awk 'NR == 2 { print $1 }' <(timeout 60 "$build/xendeck" --demo list))
expect 0 --demo list "$vm"
says out "^$vm "
[ "$(wc -l < "$tmp/out")" -lt 10 ] || fail 'does not filter'
expect 0 --demo list "name=$vm" state:running
[ "$(wc -l < "$tmp/out")" -eq 2 ] || fail 'finds not one VM'
expect 0 --demo list 'vcpus>=1 !is:dormant'
says out ' running '
lacks out dormant
expect 0 --demo list hosts 'free>1g state:live'
says out ' live '
expect 2 --demo list stat:running
says err "no field 'stat': did you mean state"
expect 2 --demo list 'cpu>'
expect 2 --demo list host:zzz
expect 0 --demo list --json "name=$vm"
[ "$(grep -o "\"name\": \"$vm\"" "$tmp/out" | wc -l)" -ge 1 ] ||
    fail 'has it not'
! grep -q '"name": "web2"' "$tmp/out" ||
    [ "$vm" = web2 ] || fail 'has others'
expect 0 --demo info "$vm"
says out "^vm +$vm\$"
says out '^uuid '
expect 1 --demo info no-such-vm
says err "no-such-vm"
expect 2 --demo info
expect 2 --demo trust adler
expect 2 --demo list --nonsense
expect 0 --demo list --json
while read -r line; do
	case $line in
	'{'*'}') ;;
	*) fail "not a line of JSON: $line" ;;
	esac
done < "$tmp/out"
[ -s "$tmp/out" ] || fail 'is empty'

expect 0 --demo record --for 3s "$tmp/rec"
expect 1 --demo record --for 1s "$tmp/rec"
says err 'already'
expect 0 replay "$tmp/rec" list
says out "^$vm "
# Whoever watches has a configuration, or none, or a broken one.
echo 'theme = ;' > "$tmp/broken.conf"
deck 3 broken replay "$tmp/rec" list
says err 'broken.conf'
deck 3 none replay "$tmp/rec" list
expect 2 replay "$tmp/rec" list --at whenever "$vm"
says err whenever
expect 0 replay "$tmp/rec" info "$vm"
expect 0 replay "$tmp/rec" vm list --json
says out "\"name\": \"$vm\""
timeout 60 "$build/xendeck" --demo list > /dev/full 2> "$tmp/err"
[ $? = 1 ] || fail 'is no failure'
says err 'cannot write the output'
head -c $(($(wc -c < "$tmp/rec") - 40)) "$tmp/rec" > "$tmp/cut"
expect 0 replay "$tmp/cut" list
echo garbage > "$tmp/garbage"
expect 1 replay "$tmp/garbage" list
expect 1 replay "$tmp/nothing" list

# Nobody listens on this port of loopback; the other host is simulated and must
# be shown all the same.
cat > "$tmp/half.conf" <<'X'
clusters = ( { name = "c"; hosts = (
	{ name = "dead"; address = "127.0.0.1"; port = 1; user = "nobody"; },
	{ name = "alive"; transport = "sim"; } ); } );
simulator = { hosts = ( { name = "alive"; memory = "8 GiB"; cpus = 4; } );
	vms = ( { name = "web1"; host = "alive"; memory = "1 GiB"; vcpus = 1; } ); };
X
deck 5 half list
says out '^web1 +alive +running'
says err 'dead'
deck 5 half list --json
says out '"name": "web1"'
"$build/xendeck" -c "$tmp/half.conf" record --for 3s "$tmp/half.json" 2> "$tmp/err"
"$build/xendeck" replay "$tmp/half.json" list hosts > "$tmp/out" 2> "$tmp/err"
says out '^dead +c +down'
cat > "$tmp/twice.conf" <<'X'
simulator = {
	hosts = ( { name = "a"; memory = "8 GiB"; cpus = 4; },
	    { name = "b"; memory = "8 GiB"; cpus = 4; } );
	vms = ( { name = "web1"; host = "a"; memory = "1 GiB"; vcpus = 1; } );
	faults = ( { at = "0 s"; what = "duplicate"; vm = "web1"; to = "b"; } );
};
X
deck 0 twice list
says out '^web1 .*TWICE!'
deck 5 half info web1

# What a locale cannot show is "?", in as many columns; what is for programs
# keeps its bytes.
cat > "$tmp/names.conf" <<'X'
simulator = {
	hosts = ( { name = "a"; memory = "8 GiB"; cpus = 4; } );
	vms = ( { name = "Zo\xc3\xab-\xe5\x8c\x97"; host = "a"; memory = "1 GiB"; vcpus = 1; },
	    { name = "plain12"; host = "a"; memory = "1 GiB"; vcpus = 1; } );
};
X
in_c() {
	LC_ALL=C timeout 60 "$build/xendeck" -c "$tmp/names.conf" "$@" \
	    > "$tmp/out" 2> "$tmp/err"
}
in_c list
says out '^Zo\?-\?+ +a '
in_c info Zö
says err "called 'Z\?'"
LC_ALL=C grep -q '[^ -~]' "$tmp/err" && fail 'is no ASCII'
in_c list --json
says out '"Zo\\u00eb-\\u5317"'
LC_ALL=C "$build/xendeck" -c "$tmp/names.conf" config check -v > "$tmp/again.conf"
deck 0 again info Zoë-北
timeout 60 "$build/xendeck" --demo list --json > /dev/full 2> "$tmp/err"
[ $? = 1 ] || fail 'is no failure'
LC_ALL=C timeout 60 "$build/xendeck" --demo list > /dev/full 2> "$tmp/err"
[ $? = 1 ] || fail 'is no failure'
expect 0 --demo dmesg adler
says out '^\(XEN\) \[ +0\.000000\] Xen version 4'
says out 'Brought up 32 CPUs'
expect 1 --demo dmesg nobody
says err "no host is called 'nobody'"
expect 2 --demo dmesg

# A slip of the finger is told, of hosts as of VMs.
while read -r code words; do
	# shellcheck disable=SC2086
	expect "$code" --demo $words
	says err "'adlre'; did you mean \"adler\"\?"
done <<X
1 info adlre
1 dmesg adlre
1 def web1 --on adlre
2 preflight web1 --to adlre
2 kill web1 --on adlre --yes
2 plan evacuate adlre
2 maintenance adlre on --yes
X
expect 1 --demo info wbe1
says err "'wbe1'; did you mean \"web1\"\?"

exit $bad
