#!/bin/bash
# A job fails, and so does its clean-up. volume repair removes what it has left.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

for tool in lvrename lvremove; do
	mv "$tmp/alpha/bin/$tool" "$tmp"
	ln -s /bin/false "$tmp/alpha/bin/$tool"
done
deck 1 c volume create spare 1M --on alpha
[[ $(volumes alpha) == *xdtmp* ]] || fail 'the job has left nothing'
mv "$tmp"/{lvrename,lvremove} "$tmp/alpha/bin"
deck 0 c volume repair --yes
has_volumes alpha 'data root'
