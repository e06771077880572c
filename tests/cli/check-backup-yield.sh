#!/bin/bash
# tier: all
# Backups go ahead of a verification, and it still comes to its end.
thin_hosts=alpha patience=400
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# While $tmp/stall exists, a borg whose words match it writes at most 5 MiB, and hangs.
install -D /dev/fd/0 "$tmp/bin/borg" <<END
#!/bin/bash
echo "\$*" >>$tmp/calls
if [[ -e $tmp/stall && \$* = *\$(<$tmp/stall)* ]]; then
	[[ \$* != *' extract '* ]] || exec $tmp/bin/halting $(command -v borg) "\$@"
	: >$tmp/stalled
	while [ -e $tmp/stall ]; do sleep 1; done
fi
exec $(command -v borg) "\$@"
END
install /dev/fd/0 "$tmp/bin/halting" <<END
#!/bin/bash
"\$@" >$tmp/extracted
head -c 5M $tmp/extracted
: >$tmp/stalled
while [ -e $tmp/stall ]; do sleep 1; done
tail -c +$((5 * 1024 * 1024 + 1)) $tmp/extracted
END
PATH=$tmp/bin:$PATH

rule() { configure "backups = ( { match = \"db\"; exclude = [ \"xvdb\" ]; $1 } );"; }
await_stall() { until_true 400 rm "$tmp/stalled" 2>/dev/null || fail 'no verification'; }
verify_until() { # PATTERN
	echo "$1" >"$tmp/stall"
	begin -c "$tmp/c.conf" backup verify db
	await_stall
	mv "$tmp/out" "$tmp/verify"
}

scribble /dev/alpha/root 0 2048
rule ''
deck 0 c backup create db

round='the check of the data never fits between two backups'
verify_until --verify-data
deck 0 c backup create db
await_stall
deck 1 c backup verify db
says err 'another job is verifying'
deck 0 c backup create db
ends 0
says verify 'only by the CRCs in the store'
says calls 'check.*--repository-only'

round='the reading of segments resumes'
verify_until 'extract*.xvda --list'
echo nothing >"$tmp/stall"
deck 0 c backup extract db --to "$tmp/image" --salvage
ends 0
says verify 'all backups of db are intact'
says calls 'exclude=re:/\(0000000\[0-3\]'

round='a disk that is one file makes the third scheduled backup wait'
rule 'incremental = false;'
deck 0 c backup create db
verify_until 'extract*.xvda'
scheduled() { deck 0 c task check_stores cluster=c vm=db checked_store=main can_wait=yes; }
for _ in 1 2; do scheduled && await_stall; done
scheduled &
until_true 400 grep -q 'waiting: a verification' "$tmp/out" || fail 'it does not wait'
rm "$tmp/stall"
wait $!
ends 0
says verify 'all backups of db are intact'

round='guard'
lose_journal
rule 'every = "1 min";'
echo --verify-data >"$tmp/stall"
: >"$tmp/calls"
begin -c "$tmp/c.conf" guard
await_stall
await_stall
rm "$tmp/stall"
[ "$(grep -c 'create.*\.manifest' "$tmp/calls")" = 2 ] || fail 'no backup has gone ahead'
is_verified() { deck 0 c backup list db && grep -q ' ok ' "$tmp/out"; }
pause=3 until_true 400 is_verified || fail 'the verification does not end'
deck 0 c history --routine
lacks out failed
kill "$pid"
ends 0
exit $bad
