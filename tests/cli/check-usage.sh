#!/bin/bash
# A wrong command line gets one short sentence, and a closed pipe none.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

wrong() { # REGEX ARGS...
	expect 2 --demo "${@:2}"
	one_sentence
	says err "$1"
	lacks err 'usage:|.{161}'
}

wrong "option '--size'; did you mean \"--disk\"" create web9 --size 1G
wrong 'did you mean "--address"' create web9 --adress=192.0.2.1/24
wrong 'did you mean "--dry-run"' shutdown web1 --dry
wrong 'did you mean "--without"' evacuate adler --witout db1
wrong "unknown option '--all' \(xendeck backup create --help\)" backup create web1 --all
wrong 'did you mean "backup prune"' prune
wrong "unknown command 'sort'" sort cpu
wrong "^xendeck: create: --type needs one of .*, not 'kvm'" create -t debian12 web9 --type kvm
wrong '--cluster: .* did you mean "berlin"' create -t debian12 web9 --cluster Berlin
wrong "--timeout needs a time .*, not 'soon'" reboot web1 --timeout soon
wrong 'missing HOST after --to' migrate web1 --to
wrong 'missing VM ' run ssh
wrong "unexpected argument 'b'" dmesg a b
wrong 'did you mean "--dry-run"' stop web1 -n
wrong 'missing SIZE' disk resize web1
wrong 'did you mean "store"' storge
wrong 'xendeck backup restore web1' restore web1
wrong 'xendeck unprotect' protect mail --backup none
wrong 'or --every for the replica' protect web1 --interval 10s
wrong 'without a HOST, it updates all' host update adler --all
wrong "unexpected argument 'http'" checks add web1 http
wrong 'is longer than' info "$(printf %09000d 0)"

# A repeated protect is no mistake.
expect 0 --demo=pair protect db1 --yes
says err '^Nothing to do'
says out '^db1 is protected'

expect 1 --demo reboot adler
says err 'xendeck maintenance'
expect 1 --demo migrate web1 flake
says err 'no host or VM .* did you mean "falke"'
expect 1 --demo snapshot rollbak db1 x
says err 'did you mean "snapshot rollback"'
expect 1 --demo snapshot lsit db1
says err 'did you mean "snapshot list"'
expect 2 --demo volume crate data 1G
says err 'did you mean "volume create"'
says err '^The verbs of volume: list, '
wrong 'did you mean "adler"' maintenance adlr on
expect 4 --demo backup restore web1
says err '^xendeck: web1 is running .*--stop'

expect 0 --demo create -t debian12 web9 --type PVH --dry-run
expect 0 --demo create -t debian12 web9 --ram 1G --ip=192.0.2.9/24 --dry-run
expect 0 --demo backup schedule web1 weekly --dry-run
expect 0 --demo rule add web1 --apart db2 --dry-run
expect 0 --demo migrate web1 --to=falke -l --dry-run

# A required option has no brackets.
for usage in 'backup get --to' 'backup extract --to' 'backup settings --to' 'backup delete --backup' \
    'def copy --from' 'def copy --to' 'replica choose --on' 'fence add --agent' ; do
	# shellcheck disable=SC2086
	expect 0 ${usage% *} --help
	says out "^usage: .* ${usage##* } "
done

# A command's own option replaces the common one of that name.
expect 0 update --help
says out '^  --if-needed +only hosts'
lacks out '^  --if-needed +take'

# No operand is dropped, however many there are.
mapfile -t many < <(yes web1 | head -n 600)
expect 1 --demo pause "${many[@]}" nobody --dry-run
says err nobody

# The pipe's reader has gone before the first byte is written.
mkfifo "$tmp/pipe"
exec 3<> "$tmp/pipe" 4> "$tmp/pipe" 3<&-
for name in --help list 'list --json' 'volume list' 'top -d 0.2' 'record -'; do
	# shellcheck disable=SC2086
	timeout 60 "$build/xendeck" --demo $name >&4 2> "$tmp/err" ||
	    fail "exit code $?"
	silent err
done
exit $bad
