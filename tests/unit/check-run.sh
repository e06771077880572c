#!/bin/bash
# tests/run runs a check once, records its pass, and can share the checks out in tenths.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

unset PASSES TENTH EXCEPT
top=$tmp/top
mkdir -p "$top"/{backends,core,share,tui,build} "$top"/tests/{lib,cli}
touch "$top"/{Makefile,config.mk,README,LICENSE}
cp tests/run "$top/tests"
cp tests/lib/scratch.sh "$top/tests/lib"
cp -R --parents tests/fixtures/quick "$top"

write_check() { # NAME COMMAND
	printf '#!/bin/sh\necho %s >>%s\n%s\n' "$1" "$tmp/runs" "$2" | install /dev/fd/0 "$top/tests/cli/check-own-$1.sh"
}

run_checks() { BORG=cold JOBS=1 "$top/tests/run" "$top/build" check-own- "$@" >"$tmp/out" 2>"$tmp/err"; }

try() { # RUNS EXIT-CODE COMMAND
	local status=0
	name=$3
	: >"$tmp/runs"
	write_check one "$3"
	run_checks || status=$?
	[ $status = "$2" ] || fail "the run ends with $status, not $2"
	[ "$(wc -l <"$tmp/runs")" = "$1" ] || fail "the check has not run $1 times"
}

try 1 0 'exit 0'
says out '^1 passed, 0 failed'
try 1 1 'echo too slow; exit 124'
says out 'too slow'
says out '^0 passed, 1 failed'

round='recorded passes'
export PASSES=$tmp/passes
try 1 1 'exit 1'
try 1 1 "echo >>$top/README"
try 1 0 'exit 0'
try 0 0 'exit 0'
says out '^1 had passed before'

round='a run that is ended after a pass on changed source'
rm -r "$PASSES"
write_check one "echo >>$top/README"
write_check two "kill \$(cat $tmp/runner)"
BORG=cold JOBS=1 sh -c 'echo $$ >"$1" && shift && exec "$@"' - "$tmp/runner" \
    "$top/tests/run" "$top/build" check-own- >"$tmp/out" 2>"$tmp/err" && fail 'the run was not ended'
says out '^ok .*check-own-one'
[ ! -e "$PASSES/tests/cli/check-own-one.sh" ] || fail 'the pass is recorded'
rm "$top/tests/cli/check-own-two.sh"
unset PASSES

round='ten tenths in a row run each check once'
rm "$top/tests/cli/check-own-one.sh" "$tmp/runs"
for number in {10..32}; do write_check "$number" 'exit 0'; done
write_check long '# long'
echo '/* long */' >"$top/tests/cli/test_check-own-unbuilt.c"
for tenth in {20817..20826}; do
	TENTH=$tenth run_checks || fail 'the run fails'
	says out '^[23] passed'
done
[ "$(sort "$tmp/runs")" = "$(seq 10 32)" ] || fail "these have run: $(xargs <"$tmp/runs")"
TENTH=0 run_checks tests/cli/check-own-long.sh
says out '^ok .*check-own-long.sh$'
exit $bad
