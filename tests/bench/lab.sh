# shellcheck shell=bash disable=SC2034
# What the benchmarks share that need real hosts (tests/lab, which must be up).
# Sourced, with the build's path; sets $build, $lab and $work.
set -eu
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
build=$(cd "$1" && pwd)
lab=tests/lab/lab

if [ "$(id -u)" != 0 ] || [ ! -e tests/lab/run ] ||
	[ "$($lab status | grep -c -P '\ton\t')" -lt 2 ]; then
	echo "this needs the lab with two hosts: tests/lab/lab up"
	exit 0
fi
work=$(mktemp -d)
# The hosts' records of VMs outlive a benchmark, and the next uses the same names.
for h in alpha beta; do
	$lab ssh $h "grep -ls '^copy.vm.bench-' /var/lib/xendeck-copies/* | xargs rm -f"
done

ms() { date +%s%3N; }
median() { sort -n "$work/$1" | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)] }'; }
conf() { # OBSERVER: lab.conf with that one on both hosts, to be read from anywhere
	sed -e "s|\"run/|\"$PWD/tests/lab/run/|; s|observer = \"[a-z]*\"|observer = \"$1\"|" \
		tests/lab/lab.conf
}
xd() { XDG_STATE_HOME=$work $lab exec "$build/xendeck" -c "$work/conf" "$@"; }
timed() { # FILE CMD...
	local t file=$1
	t=$(ms)
	shift
	"$@" >/dev/null 2>"$work/err" || { cat "$work/err"; return 1; }
	echo $(($(ms) - t)) >>"$work/$file"
}
beside() { # WHAT FILE PEER FILE
	awk -v what="$1" -v a="$(median "$2")" -v peer="$3" -v b="$(median "$4")" \
		'BEGIN { printf "%s: %.1f s, %.2f times %s (%.1f s)\n", what, a / 1000, a / b, peer, b / 1000 }'
}
steps() { # JOBS: the seconds of each step of the last ones
	xd history --json | tail -n "$1" | python3 -c 'import datetime, json, sys
at = lambda text: datetime.datetime.fromisoformat(text).timestamp()
for step in (step for line in sys.stdin for step in json.loads(line)["steps"] if "began" in step):
    print("%4d s  %s" % (at(step["ended"]) - at(step["began"]), step.get("outcome", step["what"])))'
}
push_agents() {
	local h agent
	agent=$(tests/lab/agent "$build")
	for h in alpha beta; do
		$lab push $h "$agent" /usr/local/sbin/.new-agent
		$lab ssh $h mv /usr/local/sbin/.new-agent /usr/local/sbin/xendeck-agent
	done
}
