# shellcheck shell=bash
# Every scenario sources this first. It restarts the scenario in a sandbox, and
# there loads the rig. See share/doc/internals/cluster-tests.md.

# shellcheck source=tests/cluster/lib/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib/common.sh"
# shellcheck source=tests/lib/need.sh
. "$project/tests/lib/need.sh"

if [ -z "${RIG_CGROUP:-}" ]; then
	need root netns cgroup2 socat
	exec "$rig/bin/sandbox" "$(realpath "$0")" "$@"
fi

# shellcheck source=tests/cluster/lib/scenario.sh
. "$rig/lib/scenario.sh"
