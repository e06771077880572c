#!/bin/bash
# The plans for a zvol with a reservation, encryption and a block size of its own. The
# rows are as `zfs list -Hp` prints them: 46 GiB of a pool of 100 are reserved and written.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

cat >"$tmp/alpha/bin/zfs" <<'X'
#!/bin/sh
[ "$1" = list ] || exit 2
cat "$FAKE/rows"
X
chmod +x "$tmp/alpha/bin/zfs"
row() { (IFS=$'\t' && echo "$*"); }
tank() { row tank filesystem $(($1 << 30)) $(($2 << 30)) - 1 0 - 0 0 - "$3"; } # USED-GIB FREE-GIB ENCRYPTION
source_has() { # FREE-GIB
	tank 46 "$1" off
	row tank/root volume $((46 << 30)) $(($1 << 30)) $((46 << 30)) 2 $((46 << 30)) - $((46 << 30)) 0 65536 aes-256-gcm
}

stop_all alpha
sed -i "s|^disk.*|disk = [ '/dev/zvol/tank/root,raw,xvda,rw' ]|" "$tmp/alpha/etc/db.cfg"
configure 'pools = ( { type = "zfs"; location = "tank"; } );'
tank 0 900 off >"$tmp/beta/rows"

source_has 54 >"$tmp/alpha/rows"
deck 4 c replicate db --to beta --dry-run
says err 'would reserve 46G more.*run on alpha: zfs set refreservation=none tank/root'

source_has 500 >"$tmp/alpha/rows"
deck 0 c replicate db --to beta --dry-run
says out 'pool tank, without its reserved space'
for command in 'replicate db --to beta' 'protect db --replica beta' 'move db --to beta --pool tank'; do
	read -ra words <<<"$command"
	deck 4 c "${words[@]}" --yes --dry-run
	says err 'Risk: .*root would lose its encryption in the pool tank on beta'
	says err 'add --no-encrypt'
	deck 0 c "${words[@]}" --yes --dry-run --no-encrypt
done
tank 0 900 aes-256-gcm >"$tmp/beta/rows"
deck 0 c move db --to beta --pool tank --dry-run --verbose
says out 'in pool tank, without its reserved space'
says out 'thin=65536'
lacks err Risk
exit $bad
