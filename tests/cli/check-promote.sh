#!/bin/bash
# The promotion of a replica with two disks: its cost, and a fault in each of its changes.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

wrap() { # TOOL LINE: the hosts run that first
	local real
	real=$(PATH=$tmp/alpha/bin:$PATH command -v "$1")
	[[ $real != "$tmp"/* ]] || { mv "$real" "$tmp/$1" && real=$tmp/$1; }
	printf '#!/bin/sh\n%s\nexec %s "$@"\n' "$2" "$real" | install /dev/fd/0 "$tmp/alpha/bin/$1"
}
fail_over() { deck "$1" no-alpha failover alpha --confirm-down alpha --yes; }
runs_whole() {
	for disk in root data; do same "/dev/beta/$disk" "$tmp/was/replicated/$disk"; done
	says beta/etc/db.cfg '/dev/beta/root.*/dev/beta/data'
	[ "$(domains beta)" = 'db -b----,' ] || fail "beta has $(domains beta)"
}
reset() {
	rm -rf /dev/beta/* "$tmp"/beta/{copies,etc/*,doms/*} "$tmp"/{answers,tools}.* "$XDG_STATE_HOME"
	cp "$tmp"/kept/beta/* /dev/beta
	cp -a "$tmp/kept/copies" "$tmp/beta"
}
# Each answer ends with the shell's mark and a status.
is_cheap() {
	local answers requests tools
	answers=$(grep -lx written "$tmp"/answers.*)
	requests=$(grep -cE '[0-9a-f]{32} [0-9]+$' "$answers")
	tools=$(sort "${answers/answers./tools.}" | uniq -c | xargs)
	[ "$requests requests, $tools" = '3 requests, 2 lvrename 1 lvs' ] || fail "$requests requests, $tools"
}

scribble /dev/alpha/root 0 64
scribble /dev/alpha/data 0 64
deck 0 c replicate db --to beta
keep_state alpha replicated
mkdir "$tmp/kept"
cp -a /dev/beta "$tmp/beta/copies" "$tmp/kept"
stop_all alpha
without alpha

sed -i 's/sudo = "no"/sudo = "yes"/g; s/user = "root";//g' "$tmp/no-alpha.conf"
echo 1000 >"$tmp/beta/uid" # root needs no sudo
wrap sudo "shift; case \$* in -l*) ;; *'xendeck-host serve'*) SHELL_ID=\$\$ \"\$@\" | tee $tmp/answers.\$\$ ;; *) \"\$@\" ;; esac; exit"
for tool in lvs lvrename; do wrap $tool "echo $tool >>$tmp/tools.\$SHELL_ID"; done
fail_over 0
runs_whole
is_cheap

round='a round had begun, but written nothing'
reset
sed -i '/^copy\twriter\t/d; /^copy\tmark\t/a copy\twriter\tround 0123abcd' "$tmp"/beta/copies/*
XENDECK_COPY=0123abcd sleep 300 &
receiver=$!
fail_over 0
! wait $receiver 2>/dev/null || fail 'its receiver was not ended'
runs_whole
is_cheap

round='the record names no writer, as after a move'
reset
scribble /dev/beta/replica.db..data 3 1
fail_over 0
runs_whole

round='the last write of a killed receiver lands late'
wrap dmsetup "case \$* in info*replica.db..root) ! rm $tmp/open 2>/dev/null || exec echo 1; if rm $tmp/writing 2>/dev/null; then
    echo late | dd of=/dev/beta/replica.db..root conv=notrunc status=none; fi ;; esac"
for state in writing open; do
	reset
	touch "$tmp"/{writing,"$state"}
	fail_over 0
	[ ! -e "$tmp/writing" ] || fail 'nothing asked whether the copy is open'
	runs_whole
done

round='the changes cannot be listed'
reset
scribble /dev/beta/replica.db..root 3 1
wrap thin_delta "[ ! -e $tmp/silent ] || exit 0"
: >"$tmp/silent"
fail_over 0
rm "$tmp/silent"
runs_whole

# The changes are: the record, the definition, two names, and the record again.
for tool in mv lvrename; do
	[ $tool = mv ] || { rm "$tmp/alpha/bin/$tool" && mv "$tmp/$tool" "$tmp/alpha/bin"; }
	wrap $tool "if [ -n \"\$SHELL_ID\" ] && [ -z \"\$INNER\" ] && read -r left status <$tmp/strike; then
	    echo \$((left - 1)) \$status >$tmp/strike; [ \$left != 1 ] || exit \$status; fi; export INNER=yes"
done
faults=({1..5}' 0')
! exhaustive || faults+=({1..5}' 5')
for fault in "${faults[@]}"; do
	round="change ${fault% *} does nothing, and exits with ${fault#* }"
	reset
	echo "$fault" >"$tmp/strike"
	fail_over 1
	[ -z "$(domains beta)" ] || unsafe 'it has started'
	! grep -q 'role.current' "$tmp"/beta/copies/* || fail 'the copy counts as current'
	fail_over 0
	runs_whole
done
exit $bad
