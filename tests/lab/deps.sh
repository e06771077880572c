#!/bin/sh
# Installs what the lab needs. Dom0 and guests have their tools in the image.
exec sh "$(dirname "$0")/../../share/deps.sh" lab
