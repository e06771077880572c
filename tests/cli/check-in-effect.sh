#!/bin/bash
# After any two commands that set one fact, the second value is in effect, or it has failed.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

try() { "$build/xendeck" --demo=sandbox "$@" --yes >"$tmp/out" 2>"$tmp/err"; }
ways=(set 'rule set' protect)

n=0
for first in "${ways[@]}"; do
	for second in "${ways[@]}"; do
		value=$((n++ % 2 ? 5 : 1))
		round="$first, then $second with $value"
		# shellcheck disable=SC2086 # a command of two words
		try $first db1 --priority 9 && try $second db1 --priority $value || { says err 'first run'; continue; }
		expect 0 --demo=sandbox rules db1 --format json
		says out "\"priority\": *$value\\b"
	done
done

round='a description'
expect 0 --demo=sandbox config set vm.db1.description old --yes
expect 0 --demo=sandbox set db1 --description new --yes
expect 0 --demo=sandbox list desc:new
says out '^db1 '

round='an edit of the definition'
edit() { # SED-SCRIPT
	printf '#!/bin/sh\nsed -i '"'%s'"' "$1"\n' "$1" >"$tmp/editor"
	chmod +x "$tmp/editor"
	VISUAL=$tmp/editor expect 0 --demo=sandbox edit db1
}
expect 0 --demo=sandbox rule set db1 --priority 9 --yes
edit '$a # no fact changes'
expect 0 --demo=sandbox rules db1 --format json
says out '"priority": *9\b'
edit '/^xendeck_[pd]/d; $a xendeck_priority = "2"; xendeck_description = "typed"'
says err 'rule for db1'
lacks err 'next start'
expect 0 --demo=sandbox rules db1 --format json
says out '"priority": *2\b'
expect 0 --demo=sandbox list desc:typed
says out '^db1 '

round='protect undoes unprotect'
expect 0 --demo=sandbox unprotect db2 --yes
expect 0 --demo=sandbox protect db2 --yes
says err 'Resume the replication of db2'
in_order '^db2 is protected' 'Failover: .*automatic'
expect 0 --demo=sandbox protection db2
says out '^db2 .*automatic'

box() { expect 0 --demo=sandbox "$@" --yes; }
waive_and_delete() {
	box protect "$1" --exclude xvdb --keep-daily 30
	box rule set "$1" --domain-controller no --priority 2
	box unprotect "$1"
	box kill "$1"
	box delete "$1"
}
settings() { expect 0 --demo=sandbox config get; }

round='an undeleted VM has its exemptions'
waive_and_delete web1
settings # as a guest would find them that plain xl starts under that name
lacks out '^(backup.web1.exclude|replica.web1.to|vm.web1.domain_controller)'
says out '^backup.web1.every *1 h'
box undelete web1
box start web1
box kill web1
settings
lacks out '^backup.web1.every *1 h'
says out '^vm.web1.domain_controller *no'
says out '^backup.web1.exclude'
says out '^replica.web1.to *none'

round='a new VM of that name has none, but keeps the other settings'
box delete web1
box create -t debian12 -r 512M -f 10G,5G web1
lacks err 'No backup rule'
settings
lacks out '^(backup.web1.exclude|replica.web1.to|vm.web1.domain_controller)'
says out '^backup.web1.every *1 h'
says out '^backup.web1.keep_daily.*30'
says out '^vm.web1.priority.*2'

round='an exemption that was written beforehand holds'
box config set backup.new2.exclude xvdb
box create -t debian12 -r 512M -f 10G,5G new2
says err '^new2 will be backed up hourly without xvdb'

round='a clone, after a VM that had no backup'
box kill new2
box delete new2
box purge new2
box clone web1 new --count 2 --no-start
settings
lacks out '^backup.new2.exclude'

round='a VM that is renamed to it, with its own exemption'
waive_and_delete web1
box config set replica.db1.to none
box rename db1 web1
settings
lacks out '^(backup.web1.exclude|vm.web1.domain_controller)'
says out '^backup.web1.every *1 h'
says out '^replica.web1.to *none'

round='and without any rule'
waive_and_delete db2
box rename new1 db2
settings
lacks out '^(backup.db2.exclude|vm.db2.domain_controller|replica.db2.to *none)'

round='a silence follows a rename, and can be ended'
box silence 'db*' web1 --for 2h
box rename db2 shop
box unsilence web1
expect 0 --demo=sandbox silence list
says out '^shop .* (1h5.m|2h00m) '
lacks out '^(db2|web1) '
expect 0 --demo=sandbox history web1
in_order ' silence .* for 2 h' ' unsilence web1'

has_none() { # VM
	settings
	lacks out "^(backup.$1.exclude|vm.$1.domain_controller|replica.$1.to *none)"
}

round='its own backup has them, but not the copy of another VM'
box create -t debian12 -r 512M -f 10G,5G crm
box backup create crm
box backup create new2
waive_and_delete crm
box purge crm
box backup restore crm
box start crm
settings
says out '^backup.crm.exclude'
box kill crm
box delete crm
box backup restore new2 --as crm
has_none crm

round='a VM that is defined in the editor'
box start crm --keep-identity
waive_and_delete crm
EDITOR='sed -i s/512/600/' expect 0 --demo=sandbox edit --new crm --on falke
has_none crm
exit $bad
