#!/bin/bash
# The manual pages: made by the build, nothing left to fill in, no complaint
# from groff, and what the programs say of themselves is in them.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

for template in share/man/*.in; do
	name=$(basename "$template" .in)
	page=$build/man/$name
	[ -s "$page" ] || fail "$name was not made"
	grep -n '^@.*@$' "$page" && fail "$name has parts left to fill in"
	GROFF_NO_SGR=1 groff -mandoc -ww -Tutf8 "$page" 2>"$tmp/said" |
	    sed 's/.\x08//g' >"$tmp/$name"
	[ -s "$tmp/said" ] && fail "groff on $name: $(head -5 "$tmp/said")"
	[ -s "$tmp/$name" ] || fail "$name is empty"
done

# in_page NAME PAGE: the page has a line whose tag begins with the name
in_page() { grep -qE -- "^ +(-., )?$1( |,|\$)" "$tmp/$2"; }

"$build/xendeck" help --all >"$tmp/help" || fail "no --help"
grep -oE '^  (-., )?--[a-z-]+' "$tmp/help" | grep -oE -- '--[a-z-]+' >"$tmp/options"
[ "$(wc -l <"$tmp/options")" -ge 5 ] || fail "--help lists no options"
while read -r option; do
	in_page "$option" xendeck.1 || fail "$option is not in xendeck(1)"
done <"$tmp/options"
grep -oE '^  [a-z][a-z-]+ ' "$tmp/help" | tr -d ' ' >"$tmp/verbs"
[ "$(wc -l <"$tmp/verbs")" -ge 5 ] || fail "--help lists no verbs"
while read -r verb; do
	in_page "$verb" xendeck.1 || fail "the verb $verb is not in xendeck(1)"
done <"$tmp/verbs"

# Every setting that is printed back is described.
cp share/examples/*.conf "$tmp"
for example in "$tmp"/*.conf; do
	"$build/xendeck" config check -v "$example" |
	    grep -oE '[a-z_]+ = ' | tr -d ' =' >>"$tmp/settings"
done
[ -s "$tmp/settings" ] || fail "config check -v prints nothing"
while read -r setting; do
	grep -qE -- "\b$setting = " "$tmp/xendeck.conf.5" ||
	    fail "the setting $setting is not in xendeck.conf(5)"
done < <(sort -u "$tmp/settings")

# No internal values: a default is one that can be written.
name='internal values'
grep -E '^Default: (-[0-9]|\\&$)|[0-9]{12}|^titled |\(null\)' "$build"/man/xendeck{.1,.conf.5} &&
    fail 'a page shows one'
grep -A1 '^From [1-9]' "$build/man/xendeck.conf.5" | grep '^Default: 0' &&
    fail 'a default is outside its range'
in_page 'cpu +\(CPU%\)' xendeck.1 || fail 'the columns lack their titles'

# The example of keys can be copied.
grep -oE 'keys = \{.*".*\}' "$tmp/xendeck.conf.5" >"$tmp/keys"
[ -s "$tmp/keys" ] || fail "xendeck.conf(5) has no example of keys"
cat "$tmp/one-host.conf" "$tmp/keys" >"$tmp/keys.conf"
expect 0 config check "$tmp/keys.conf"
exit $bad
