#!/bin/bash
# bash completion, in a real bash: the words that a line offers.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
export PATH=$build:$PATH
expect 0 help completion
says out 'source <\(xendeck completion bash\)'
expect 2 completion
expect 2 completion fish
expect 0 completion zsh
in_order '^_xendeck\(\) ' '^compadd ' '^compdef '
expect 0 completion bash
# shellcheck source=share/completion/xendeck.bash
. "$tmp/out"

# offers WANTED WORD...: the last word is what is being typed
offers() {
	local want=$1
	shift
	COMP_WORDS=(xendeck "$@")
	COMP_CWORD=$#
	COMPREPLY=()
	_xendeck
	[ "${COMPREPLY[*]}" = "$want" ] ||
	    fail "offers '${COMPREPLY[*]}' instead of '$want'"
}

conf=share/examples/cluster.conf
offers 'check checks' ch
offers 'volume' vol
offers 'reboot record rehearse rename repair replay replica replicate report restore rewind' re
offers '--json' --demo list --js
offers 'cs1 cs2 cs3' -c $conf info cs
offers 'cs1 cs2 cs3 db1 erp' --config $conf info ''
offers 'cs3' -c $conf trust cs3
offers 'db1' -c $conf vnc db
offers '--no-viewer' vnc --no
offers '' -c $conf info nobody
offers '' -c /nonexistent info ''
offers '' -c share/exa
offers '' nonsense x

round='each place has its own values'
offers 'db1 erp' -c $conf stop ''
offers 'cs1 cs2 cs3' -c $conf migrate db1 --to ''
offers 'cs1 cs2 cs3' -c $conf migrate db1 --to =
offers 'cs2' -c $conf migrate db1 --to = cs2
offers 'cs1,cs2' -c $conf network add dmz --only-on cs1,cs2
offers 'off on' -c $conf maintenance --reason why cs1 ''
offers 'cs1 cs2 cs3' -c $conf create new -c 2 --on ''
offers 'erp' -c $conf delete db1 e
offers '' -c $conf clone db1 ''
offers 'cs1 cs2 cs3' -c $conf plan failback ''
offers 'daily hourly weekly' protect db1 --backup ''
offers 'hvm pv pvh' create new --type ''
offers '--pool' move db1 --po
offers 'update' host up
offers 'store' help stor
offers 'remove resize' disk re
offers 'db1 erp' -c $conf disk add ''
offers 'db1 erp' -c $conf vm restart ''
offers 'cs1 cs2 cs3' -c $conf host show ''
offers 'berlin lab' --demo cluster set ''
offers 'debian12' --demo create new -t debian12
offers 'debian-13-netinst.iso' --demo create new --iso deb
offers 'cluster.berlin. cluster.lab.' --demo config set cluster.
offers 'auto nothing suggest' --demo config set cluster.lab.on_host_down ''

round='a name stays one word'
sed 's/match = "erp"/match = "e;p"/' $conf >"$tmp/odd.conf"
offers 'e\;p' -c "$tmp/odd.conf" stop e
exit $bad
