#!/bin/bash
# Each kind of entry in the settings can be shown and removed by its own noun.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

cat >"$tmp/c.conf" <<END
journal = "$tmp/journal.db";
clusters = ( { name = "berlin"; hosts = ( { name = "alpha"; address = "127.0.0.1"; port = 1;
    fence = ( { agent = "/bin/true"; options = [ "plug=7" ]; } ); } ); } );
groups = ( { name = "databases"; vms = [ "db1", "db2" ]; keep = "apart"; } );
vms = ( { match = "mail"; priority = 2; } );
checks = ( { name = "https"; type = "tcp"; port = 443; vms = [ "web1" ]; } );
END

shows() { # REGEX COMMAND...
	deck 0 c "${@:2}"
	says out "$1"
}

removes() { # REGEX COMMAND...
	says c.conf "$1"
	deck 0 c "${@:2}" --yes
	lacks c.conf "$1"
}

shows '^cluster +berlin' cluster list
shows 'cluster.berlin.name +berlin' cluster show berlin
shows 'plug=7' fence show alpha
shows 'databases' group list
shows 'db1.*db2' group show databases

removes databases group delete databases
removes mail rule delete mail
removes 443 check remove 1
removes 'plug=7' fence remove alpha

expect 0 --demo volume show web1
says out '^adler +vgs +web1 +8.0G'
lacks out cache1
expect 0 volume show --help
says out '^usage: xendeck volume show'

expect 0 --demo=pair volume list
says out '^adler +local .* thin, 190G free$'
lacks out 'xdbase|change tracking|.{81}'
expect 0 --demo=pair volume list db1
says out '^falke +local +replica.db1..db1 +8.0G +2.4G +2.4G +replica of db1$'
says err 'clones'
expect 0 --demo=pair pool show local
says out '^adler +local +db1 +2.4G$'
says out '^falke +local +replica of db1 +2.4G$'
lacks out 'xdbase|replica\.'
expect 0 --demo=pair pool show local --json
says out 'replica\.db1\.\.db1'
expect 0 --demo=pair store list
says out '^main +[0-9.]+G +[0-9]+G +[0-9]+% +1.0G a day'
expect 0 --demo=pair store show main
says out '^storage.backup_store +ssh:'
lacks out templates
exit $bad
