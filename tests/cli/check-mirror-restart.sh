#!/bin/bash
# A VM that runs on its peer's disk is not stopped for a start that would fail.
# tier: all
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

mirror_db
fail_disk alpha root
deck 4 c reboot db --cold --yes
says err 'db would stay off, as DRBD root is Diskless on alpha'
[ "$(count alpha 'begin shutdown')" = 0 ] || fail 'db was shut down'
deck 0 c replicate db
deck 0 c reboot db --cold --yes
