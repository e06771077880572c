#!/bin/bash
# The demo's pair is the standard set-up: no report finds fault with it, and its everyday work succeeds.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

pair() { expect "$1" --demo=pair "${@:2}"; }

pair 0 status
lacks out '^(hint|unknown|problem|skipped)'
in_order 'hosts +2 of 2' 'vms +4 running' 'ha +armed' 'protection +4 of 4' 'pools ' 'alarms +none' 'notify .*admin@example.org'
pair 0 doctor
says out '^ok +storage'
says out '^ok +capacity'
says out '^ok +guard'
pair 0 ha status
lacks out 'nobody|ha enable'
ask 0 '' --demo=pair forecast
says out '^IF IT FAILS +RESTART +DELAYED +STAY DOWN +OTHERS STOPPED +FIRST DOWN'
pair 0 outlook
says out '^IF IT FAILS +RESTART +DELAYED +STAY DOWN +OTHERS STOPPED +FIRST DOWN$'
says out '^adler +2 +0 +0 +0 +-$'
says out '^db1 would start on falke from its replica'
says out '^mail is mirrored, and would lose nothing'
pair 0 protection
says out '^mail +yes .*to adler, mirrored, loses nothing'
lacks out '^(db|web).*mirrored'
pair 0 migrate mail adler --yes
says out 'Migrated mail from falke to adler'
lacks out 'copy|replica'
expect 0 list hosts --demo=pair
lacks out bussard
expect 2 --demo=trio status
says err 'expected --demo or --demo=pair'

mkdir "$tmp/bin"
printf '#!/bin/sh\ntouch %s\n' "$tmp/sent" >"$tmp/bin/sendmail"
chmod +x "$tmp/bin/sendmail"
PATH=$tmp/bin:$PATH pair 0 notify test
says out 'the demo sends no notifications'
[ ! -e "$tmp/sent" ] || fail 'the demo has sent a mail'
exhaustive || exit 0

for words in 'maintenance adler on' 'migrate db1 falke' 'replicate db1' 'replica test db1' 'snapshot db1 pre' \
    'backup create db1' 'backup restore db1 --as db9' 'create -t debian12 -r 512M -f 10G web5' 'protect db1 --backup weekly'; do
	# shellcheck disable=SC2086
	pair 0 $words --yes
	lacks err 'No guard|Guard (reads|needs)'
done
for words in history 'alarms history' 'backup list' 'volume list' health availability; do
	# shellcheck disable=SC2086
	pair 0 $words
	lacks out 'habicht|web[04]|vgs|multipath'
done
exit $bad
