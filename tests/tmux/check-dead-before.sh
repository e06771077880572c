#!/bin/bash
# A host has died before anybody looks: what ran there is known all the same, from a
# console that saw it, and is started elsewhere by one plan, by keys and by the verb.
# tier: all
# shellcheck source=dom0.sh
. "$(dirname "$0")/dom0.sh"

for h in h1 h2; do world $h; done
for vm in web1 web2 web3 off; do guest h1 $vm; done
for vm in web1 web2 web3; do runs h1 $vm; done
cp "$work/h1/etc/web3.cfg" "$work/h2/etc"
serve h1 h2
cat > "$work/conf" <<X
journal = "$work/journal.db";
clusters = ( { name = "c"; hosts = ( $(hosts h1 h2) ); } );
X
sed 's/\(name = "h1"; address = "127.0.0.1"; port = \)[0-9]*/\11/' \
    "$work/conf" > "$work/dead"

start 80 24
run "$xendeck -c $work/conf"
wait_for 'hosts 2/2 +VMs 3/4'
heard() { grep -qa '"name":"web2"' "$work/journal.db" "$work/journal.db-wal"; }
until_true heard || fail 'nobody notes what runs there'
keys q
wait_for 'ended:0'

# web3 moves while nobody looks, and h1 dies.
mv "$work/h1/doms/3" "$work/h2/doms/"
echo 3 > "$work/h2/next"
rm "$work"/h1/etc/*

"$xendeck" -c "$work/dead" plan down h1 > "$work/out" 2>&1 ||
    fail "no plan: $(cat "$work/out")"
for text in 'start web1 on h2' 'start web2 on h2' 'h1 was last seen .* ago'; do
	grep -q "$text" "$work/out" || fail "$text: $(cat "$work/out")"
done
! grep -qE 'web3|start off' "$work/out" || fail "too much: $(cat "$work/out")"

# There is no verb that does it at once: what there is is told.
grep -qF 'if h1 is down, add -o FILE, then: xendeck apply FILE --confirm-down h1' \
    "$work/out" || fail "how to do it: $(cat "$work/out")"
"$xendeck" -c "$work/dead" plan down h1 -o "$work/plan" > "$work/out" 2>&1
grep -qF "if h1 is down: xendeck apply $work/plan --confirm-down h1" "$work/out" ||
    fail "how to do it: $(cat "$work/out")"

"$xendeck" -c "$work/dead" list > "$work/out" 2>&1
grep -q 'web1 *h1 *running (.* ago)' "$work/out" || fail "list: $(cat "$work/out")"
keys -l clear
keys Enter
run "$xendeck -c $work/dead"
wait_for 'web1'
keys -l ':plan down h1'
keys Enter
wait_for 'start +web2 +on h2'
keys Enter
wait_for 'confirms that the host is down'
keys '!'
wait_for 'Type h1 to confirm'
keys -l 'h1'
keys Enter
wait_for 'done +fail over h1'
[ "$(domains h2)" = 'web1 -b----,web2 -b----,web3 -b----,' ] ||
    fail "h2 has '$(domains h2)'"
# Who swore knows that h1 had them, and so do other consoles.
grep -qa $'sworn\th1\tweb1' "$work/journal.db" "$work/journal.db-wal" ||
    fail 'it alarms others'
keys q
keys q
wait_for 'ended:0'
