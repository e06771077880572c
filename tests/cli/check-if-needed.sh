#!/bin/bash
# With --if-needed, a command takes what is so already as success.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

repeats() { # each line: the exit code without the option, and the command
	local code words
	while read -r code line; do
		read -ra words <<<"$line"
		! exhaustive || expect "$code" --demo "${words[@]}" --yes
		expect 0 --demo "${words[@]}" --yes --if-needed --format json
		says out '^\{ "jobs": \[\] \}$'
	done
}

repeats <<'END'
4 start web1
1 stop web4
4 create -t debian12 web1 --on adler
1 delete web9
1 delete web9*
END
expect 0 --demo start web4 web1 --if-needed --yes
says out 'web4 runs on'
says err 'web1 is already running on adler'

round='what is not so still fails'
expect 1 --demo start web9 --if-needed --yes
cat >"$tmp/c.conf" <<'END'
simulator = { hosts = ( { name = "a"; }, { name = "b"; } );
    vms = ( { name = "v"; host = "b"; } ); faults = ( { at = "0 s"; what = "break"; host = "b"; } ); };
END
for line in 'stop v' 'delete gone' 'rename gone v'; do
	# shellcheck disable=SC2086 # words
	! "$build/xendeck" -c "$tmp/c.conf" $line --if-needed --yes >"$tmp/out" 2>"$tmp/err" ||
	    unsafe "$line: an unreachable host counts as proof"
done

round='a snapshot that a disk lacks'
expect 0 --demo=sandbox snapshot web1 old --yes
expect 0 --demo=sandbox snapshot web1 old --if-needed --yes
expect 0 --demo=sandbox set web1 --add-disk 1G --yes
expect 1 --demo=sandbox snapshot web1 old --if-needed --yes
says err "web1-xvdb has no usable snapshot 'old'"
exhaustive || exit 0

expect 4 --demo start web1 --on falke --if-needed --yes
repeats <<'END'
1 kill web4
1 unpause web1
2 migrate web1 adler
1 rename web0 web1
4 clone web4 web1
1 snapshot test-mail before-upgrade
1 snapshot delete web1 none
1 delete web8 web9
1 purge web9
1 volume delete none
1 template delete none
2 iso delete none.iso
1 config unset vm.none
END
