#!/bin/sh
# Installs what `make bench` needs: its peers and the lab.
exec sh "$(dirname "$0")/../../share/deps.sh" bench lab
