#!/bin/sh
# No code decides by a message, a title or an outcome. Use an error's reason, a
# result's fields or a job's purpose instead.
set -u
cd "$(dirname "$0")/../.." || exit 1

sentence='[a-z_.>-]*\b(msg|title|outcome)'
search="(strstr|strcasestr|strncmp|sscanf)\($sentence,|strcmp\($sentence, [\"A-Z]"
echo 'strstr(q->err.msg, "x")' | grep -qE "$search" || { echo 'the pattern is broken'; exit 1; }

# These only lay sentences out, and tui/cmd/host/add_config.c reads those of ssh.
others='^(core/(base/err|jobs/job_tell|planner/admission)|tui/cmd/host/add_config)\.c:'
grep -rnE --include='*.c' "$search" core backends tui | { ! grep -vE "$others"; }
