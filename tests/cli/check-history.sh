#!/bin/bash
# history as a script sees it: journals that are there, not there, damaged.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

# No configuration and no journal: nothing was done, and nothing is made.
expect 0 history
says err 'the journal has no job yet'
silent out
[ ! -e "$tmp/state" ] || fail 'reading made something'
expect 0 history --json
silent out
silent err
expect 1 history --job 7f3a2c91-12
says err 'there is no job 7f3a2c91-12 in the journal'

expect 2 history -n 0
says err "-n needs a number from 1 to 1000, not '0'"
expect 2 history -n
expect 2 history --since lately
says err 'lately.* is not a time such as 2h'
expect 2 history web1 web2
expect 2 history --yesterday
for time in 12:00 '2026-11-20 14:05' 2026-11-20 -10min 2h '3 d'; do
	expect 0 history --since "$time"
	says err 'no job that matches'
done

# What is no journal is a sentence.
mkdir -p "$tmp/state/xendeck"
db=$tmp/state/xendeck/journal.db
head -c 100000 /dev/zero | tr '\0' 'x' > "$db"
expect 1 history
says err 'journal .*journal.db is damaged, or not a journal'
one_sentence
expect 0 --demo history
says out 'alice +done +migrate web1 to adler'
rm "$db"
mkdir "$db"
expect 1 history
says err 'the journal .* cannot be used'
rmdir "$db"
: > "$db"
expect 0 history
says err 'has no job yet'

# The configuration says where it is.
cat > "$tmp/mine.conf" <<-END
	journal = "mine.db"
	clusters = ( { name = "a"; hosts = ( { name = "h"; } ); } )
END
echo 'no database at all, but long enough to be looked at' > "$tmp/mine.db"
deck 1 mine history
says err "$tmp/mine.db"
exit $bad
