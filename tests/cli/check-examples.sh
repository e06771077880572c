#!/bin/bash
# The examples of the guides, manual pages and --help that can run on
# the demo. One behind a "$ " prompt must also print the lines below it;
# GENERATE=1 puts in what it prints now.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

root=$PWD
XENDECK_CLOCK+=' speed=200'
export PATH=$build:$PATH
unset COLUMNS
mkdir "$tmp/cwd" && cd "$tmp/cwd" || exit 1
mkdir ~/.ssh && echo 'ssh-ed25519 AAAA reader' > ~/.ssh/id_ed25519.pub

interactive='^(console|edit|guard|record|rehearse|vnc|wall|watch)'
needs=(
	# real hosts
	'init|host add|ha (enable|disable|sync)|fence verify|cluster stop|trust|autostart|pacemaker|run'
	# a file of the user's
	'config check|convert|import|template add|iso add|apply|replay'
	# a VM, host or job in a state that the demo does not begin with
	'restore|unpause|repair|host remove|failover|def (--)?copy|sched web1 period=|replica (delete|test)|rewind.*undo'
	# a setting or a job that the demo lacks
	'(group|network) (show|delete|remove)|store remove|pci remove|job (show|cancel)'
	# a real backup
	'backup (delete|extract|(re)?key|ls|get|settings)'
	# a receiver, or a running guard
	'notify|ha (hold|resume)'
)
unserved="$interactive|^($(IFS='|' && echo "${needs[*]}"))"

declare -A ran

# Where xendeck would ask a reader, the example runs again with the options that
# it names.
run() { # ARGUMENTS
	local code yes='' wanted
	name=$1
	[ -z "${ran[$1]:-}" ] || return 0
	ran[$1]=yes
	while :; do
		bash -c "timeout 60 xendeck --demo $1 $yes" > "$tmp/out" 2> "$tmp/err"
		code=$?
		wanted=$(grep -oE -e '--yes( --cold)?|--(lose-unwritten|unverified)$' "$tmp/err" | tail -n 1)
		[[ $code = 4 && $yes != *"$wanted"* ]] || break
		yes="${yes%" ${wanted% --cold}"} $wanted"
	done
	case $code:$1 in
	0:* | 6:alarms* | 6:doctor* | 6:forecast* | 6:status* | 6:ha\ status* | 1:*--nagios) ;;
	1:evacuate*--without*) says out 'you skipped it' ;;
	*) fail "exit code $code" ;;
	esac
}

round=--help
xendeck help --all | sed -nE 's/^  ([a-z][a-z-]*( [a-z-]+)?) .*/\1/p' > "$tmp/commands"
# make check takes only the commands that no other check of it runs: see tests/reach.
only_here='(disk|nic) (attach|detach)|cd (insert|eject)|vcpu-[a-z]+|dump-core|pci release|sched|sysrq|trigger|volume (create|delete|rename)'
exhaustive || sed -i -E "/^($only_here)\$/!d" "$tmp/commands"
while read -r command; do
	# shellcheck disable=SC2086
	xendeck $command --help | sed -n '/^Examples:/,/^$/s/^  xendeck //p'
done < "$tmp/commands" > "$tmp/examples"
while read -r example; do
	[[ $example =~ $unserved || $example == -H* ]] || run "$example"
done < "$tmp/examples"
exhaustive || exit 0
[ ${#ran[@]} -gt 80 ] || fail "only ${#ran[@]} examples"

for page in "$root"/{README,share/doc/*.md,share/man/*.in}; do
	round=${page##*/}
	while read -r example; do
		[[ ${example#--demo=pair } =~ $interactive ]] || run "$example"
	done < <(sed -e :a -e '/\\$/{N;s/\\\n *//;ba}' "$page" |
	    sed -E 's/--demo=pair ([a-z])/--demo &/g' |
	    grep -oP '(^ *|^\.Dl )xendeck --demo \K.*|`xendeck --demo \K[^`]+' | sed 's/  *# .*//')
done

# Copies the page with the present output below each prompt.
with_output() { # PAGE
	local line code below=
	while IFS= read -r line; do
		if [[ $line == '    $ xendeck --demo'[\ =]* ]]; then
			name=${line#*\$ } below=yes
			printf '%s\n' "$line"
			# The guide explains the headings that a terminal gets.
			[[ $name != *' forecast '* ]] || name="TERM=dumb script -qec '$name' /dev/null | tr -d '\r'"
			timeout 60 bash -o pipefail -c "$name" > "$tmp/out" 2>&1 < /dev/null
			code=$?
			[[ $code = 0 || $code:$name =~ ^'6:xendeck --demo '(doctor|status|ha status) ]] ||
			    fail "exit code $code" >&2
			sed 's/^/    /; s/ *$//; /^$/d' "$tmp/out"
		elif [[ -z $below || $line != '    '* ]]; then
			below=
			printf '%s\n' "$line"
		fi
	done < "$1"
}

# Without what differs between runs: times, tokens, a VM's rates, the order of
# parallel steps, and the announcements of slow ones.
timeless() { # PAGE
	sed -E '/^    .* \.\.\.$/d; s/[0-9]{8}T[0-9]{6}Z/ID/g; s/[0-9]{4}-[0-9]{2}-[0-9]{2}/DATE/g
	    s/\b[0-9]+[dhm][0-9]+[hms]\b|[0-9.]+ s\b|[0-9]{2}(:[0-9]{2}){2}/TIME/g; s/\breplaced\.[0-9a-f]+/replaced/g
	    s/ +/  /g; / running /s/ [0-9]+(\.[0-9])?[KMG]? / N /g' "$1" | sort
}

while read -r page; do
	round=${page##*/}
	with_output "$page" > "$tmp/page"
	diff <(timeless "$page") <(timeless "$tmp/page") && continue
	if [ -n "${GENERATE:-}" ]; then cp "$tmp/page" "$page"; else fail 'the output differs'; fi
done < <(grep -l '^    \$ xendeck --demo[ =]' "$root"/share/doc/*.md)
exit $bad
