#!/bin/bash
# tests/run repeats a check that an overload may have failed, and no other. It can record passes.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

unset PASSES
top=$tmp/top
mkdir -p "$top"/{backends,core,share,tui,build} "$top"/tests/{lib,cli,prop}
touch "$top"/{Makefile,config.mk,README,LICENSE}
cp tests/run "$top/tests"
cp tests/lib/scratch.sh "$top/tests/lib"
cp -R --parents tests/fixtures/quick "$top"

# A check that passes from its second run on, in which it runs $later.
try() { # RUNS EXIT-CODE FOLDER FIRST-RUN
	local status=0
	name=$4
	rm -f "$top"/tests/*/check-*.sh "$tmp/runs"
	printf '#!/bin/sh\necho >>%s\n[ "$(wc -l <%s)" = 1 ] || { %s; exit 0; }\n%s\n' \
	    "$tmp/runs" "$tmp/runs" "${later:-:}" "$4" >"$top/tests/$3/check-one.sh"
	chmod +x "$top/tests/$3/check-one.sh"
	EXCEPT='' BORG=cold JOBS=1 "$top/tests/run" "$top/build" check-one >"$tmp/out" 2>"$tmp/err" || status=$?
	[ $status = "$2" ] || fail "the run ends with $status, not $2"
	[ "$(wc -l <"$tmp/runs")" = "$1" ] || fail "the check has not run $1 times"
}

try 1 0 cli 'exit 0'
lacks out unsteady
try 2 0 cli 'echo too slow; sleep 600 & exit 1'
says out '^unsteady: tests/cli/check-one.sh; its first log is .*\.first$'
says out '^1 passed, 0 failed'
grep -q 'too slow' "$top"/build/logs/*.first || fail 'the first log is lost'
try 2 0 prop 'exit 124'
SKIPS='.*' later='echo SKIPPED: needs root' try 2 0 cli 'exit 1'
says out '^unsteady: '

TIER=all SAMPLED='other check-one' try 1 0 prop '[ "$TIER" = main ]'
TIER=all SAMPLED=other try 1 0 prop '[ "$TIER" = all ]'

try 1 1 cli 'kill -SEGV $$'
try 1 1 cli 'echo FAILED: exit code 139, not 0; exit 1'
try 1 1 cli 'echo ERROR: LeakSanitizer: detected memory leaks; exit 1'
try 1 1 cli 'echo FAILED: UNSAFE: db runs twice; exit 1'
try 1 1 prop 'exit 1'
says out '^0 passed, 1 failed'

round='recorded passes'
export PASSES=$tmp/passes
try 1 1 prop 'exit 1'
try 1 1 prop "echo >>$top/README"
try 1 0 prop 'exit 0'
: >"$tmp/runs"
EXCEPT='' BORG=cold "$top/tests/run" "$top/build" check-one >"$tmp/out" || fail 'the run fails'
[ ! -s "$tmp/runs" ] || fail 'the check has run again'
says out '^1 had passed before'
unset PASSES

round='a check that always fails'
printf '#!/bin/sh\nexit 1\n' >"$top/tests/prop/check-one.sh"
mv "$top"/tests/{prop,cli}/check-one.sh
! EXCEPT='' BORG=cold "$top/tests/run" "$top/build" check-one >"$tmp/out" || fail 'the run passes'
says out '^repeating alone'
says out '^0 passed, 1 failed'
lacks out unsteady
exit $bad
