#!/bin/bash
# The longest call into each transport, which is how long a key may have to wait.
# The target is 5 ms. With the local transport and OpenSSH, a child process does the
# work that libssh2 does in the loop.
#
# turn.sh BUILD
set -eu
exec "$1/tests/bench/bench_turn"
