#!/bin/sh
# The fence agent for Shelly and Tasmota plugs. Its code is backends/fence/plug_agent.c.
PATH=$PATH:${0%/*}/../bin:/usr/local/bin:/usr/bin
exec xendeck ha-node plug "$@"
