#!/bin/bash
# A replica's comparison skips what is empty on both sides, and nothing else.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

printf '#!/bin/sh\necho "$*" >>%s/reads\nexec /bin/dd "$@"\n' "$tmp" | install /dev/fd/0 "$tmp/alpha/bin/dd"
stop_all alpha
sed -i "s|^disk.*|disk = [ '/dev/alpha/root,raw,xvda,rw' ]|" "$tmp/alpha/etc/db.cfg"
truncate -s 256M /dev/alpha/root
scribble /dev/alpha/root 0 16
deck 0 c replicate db --to beta

round='data that only the replica has'
: >"$tmp/blind"
scribble /dev/beta/replica.db..root $((200 * 256)) 1
deck 1 c replicate db --to beta --verify
says err 'differed within 4M at offset 200 MiB'
says reads "skip=$((192 << 20)) count=$((16 << 20))"
lacks reads "count=$((256 << 20))"
same /dev/{alpha/,beta/replica.db..}root
exit $bad
