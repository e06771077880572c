#!/bin/sh
# How the CPU time of every command grows with the cluster: see scale.py.
exec python3 -B "$(dirname "$0")/scale.py" "$1/tests/bench/bench_scale"
