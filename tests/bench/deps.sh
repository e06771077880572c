#!/bin/sh
# Installs what `make bench` compares with: clush, top, hbal, glpsol. The part `agent` needs
# the lab (tests/lab/deps.sh).
set -eu
sh "$(dirname "$0")/../../share/deps.sh"
apt-get install -q -y --no-install-recommends clustershell procps \
    ganeti-htools glpk-utils xen-tools time
