#!/bin/bash
# A command does not succeed if a host that is down keeps what it was to remove.
thin_hosts='alpha beta gamma'
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# Otherwise alpha would remove the keys from this machine's own /root/.ssh.
unserve
mkdir "$tmp/alpha/root"
serve_env='HEALTH_ROOT=/nonexistent XENDOM_CONFIG=/nonexistent' serve alpha beta gamma
configure

without beta
without beta gamma
deck 0 c replicate db --to beta
deck 0 no-beta failover beta --confirm-down beta --yes

round='the key of a host that leaves'
deck 5 no-beta host remove gamma --dry-run
says err 'beta is unreachable, and would keep the key of gamma'

round='two dead hosts do not hold each other'
deck 0 no-beta-gamma failover gamma --confirm-down beta --confirm-down gamma --yes
deck 5 no-beta-gamma host remove gamma --dry-run
says err 'beta is down, and would keep the key of gamma.*xendeck host remove beta gamma$'
cp "$tmp"/{no-beta-gamma,alone}.conf
deck 0 alone host remove beta gamma --yes
says out 'alpha: .*keys of beta'
says out 'alpha: .*keys of gamma'
lacks alone.conf 'name = "(beta|gamma)"'
deck 4 c host remove beta gamma --dry-run

round='a replica'
deck 0 no-beta replica delete db --on beta --dry-run
deck 1 no-beta replica delete db --yes
says err 'beta .* keeps its volumes'
lacks out 'replica of db on beta is deleted|Deleted the replica'
deck 0 c replica delete db --yes
has_volumes beta '*'

round='a replica that no reachable host knows of'
deck 5 no-beta replica delete old --yes
says err 'beta is unreachable, and may have a replica of old'
deck 1 c replica delete old --yes
says err 'no such replica'
exit $bad
