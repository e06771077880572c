#!/bin/bash
# Each way back in time ends with a round. Until then, only a person starts the replica.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

replica_has() { same "$tmp/was/$1/root" /dev/beta/replica.db..root; } # STATE
damage() {
	scribble /dev/alpha/root 10 20
	keep_state alpha bad
	deck 0 c replicate db --yes
}

scribble /dev/alpha/root 3 20
keep_state alpha good
deck 0 c protect db --backup daily --replica beta --yes
deck 0 c snapshot db one --yes
without beta

ways=('backup restore db')
! exhaustive || ways=('snapshot rollback db one' "${ways[@]}")
for round in "${ways[@]}"; do
	read -ra words <<<"$round"
	damage
	deck 0 c "${words[@]}" --stop --yes
	replica_has good
	deck 0 c status
done

if exhaustive; then
	round='an undo'
	deck 0 c rewind db --undo --yes
	replica_has bad

	round='the round knows the new volumes'
	deck 0 c purge db-rewound --yes
	deck 0 c replicate db --yes

	round='a way back that fails rejects nothing'
	mv "$tmp/alpha/bin/lvrename" "$tmp"
	ln -s /bin/false "$tmp/alpha/bin/lvrename"
	deck 1 c backup restore db --stop --yes
	mv "$tmp/lvrename" "$tmp/alpha/bin"
	grep -qs rejected "$tmp"/beta/copies/* && fail 'the replica is rejected'

	round="the replica's host is away, and the journal is lost"
	stop_all alpha
	deck 0 no-beta backup restore db --yes
	says err 'Its replica on beta cannot be updated now'
	lose_journal
	deck 0 c start db
	deck 6 c status
	says out 'would undo its rewind'
	says out 'xendeck replicate db'
	begin -c "$tmp/c.conf" guard
	until_true 120 cmp -s "$tmp/was/good/root" /dev/beta/replica.db..root || fail 'no round follows'
	until_true 120 sh -c "! grep -q 'rejected\|writer' $tmp/beta/copies/*" || fail 'the round does not end'
	kill "$pid"
	ends 0
fi

round='the round fails, and the host dies with the journal'
damage
echo 1000 >"$tmp/cut"
deck 0 c backup restore db --stop --yes
says err 'could not replicate db'
rm "$tmp/cut"
without alpha
stop_all alpha
lose_journal
deck 1 no-alpha failover alpha --confirm-down alpha --yes
says err 'Replica, .*, which undoes its restore'
read -ra again < <(sed -n 's/.*, then xendeck \(rewind [^.]*\)\..*/\1/p' "$tmp/err")
deck 4 no-alpha start db --confirm-down db --yes
deck 4 no-alpha replica choose db --on beta --start --confirm-down alpha --yes
says err 'This undoes its restore'
[ -z "$(domains beta)" ] || unsafe 'the rejected data runs'
deck 0 no-alpha replica choose db --on beta --yes
deck 0 no-alpha "${again[@]}" --yes
same "$tmp/was/good/root" /dev/beta/root
exit $bad
