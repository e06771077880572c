#!/bin/bash
# A dead host whose xendomains restores saved guests: each step towards a second copy is a risk.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

is_risky() { # WORD...
	deck 4 fenced "$@" --yes
	says err '^Risk: .*alpha.* second copy'
	says err 'add --second-copy'
}

unserve
printf 'XENDOMAINS_SAVE=/nonexistent\nXENDOMAINS_RESTORE=true\n' >"$tmp/xendomains"
serve_env="HEALTH_ROOT=/nonexistent XENDOM_CONFIG=$tmp/xendomains" serve alpha beta
configure
without alpha
printf '#!/bin/sh\ngrep -qx action=status || exit 0\necho Status: OFF\nexit 2\n' | install /dev/fd/0 "$tmp/fence"
sed "s#name = \"alpha\";#& fence = ( { agent = \"$tmp/fence\"; } );#" "$tmp/no-alpha.conf" >"$tmp/fenced.conf"
deck 0 c replicate db --to beta
store_reports
stop_all alpha
ln -sf /bin/false "$tmp/alpha/bin/ping"

round='nothing runs elsewhere yet'
deck 0 fenced fence alpha on --dry-run
lacks err 'second copy'

round='a start by hand'
is_risky start db --on beta --confirm-down db
deck 0 fenced start db --on beta --confirm-down db --second-copy --dry-run --yes
deck 0 fenced fence alpha off --unverified --yes
is_risky replica choose db --on beta --start
deck 0 fenced replica choose db --on beta --start --second-copy --dry-run --yes

round=failover
is_risky failover alpha --confirm-down alpha
deck 0 fenced failover alpha --confirm-down alpha --second-copy --yes
deck 6 fenced status
says out 'second copy of a VM may start at the next boot of.* alpha'
says out 'without Xen'

round='the host stays off'
is_risky fence alpha on
is_risky cluster start
is_risky host remove alpha
deck 0 fenced fence alpha on --second-copy --yes
exit $bad
