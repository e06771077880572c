#!/bin/bash
# The story of check-upgrade-is-quiet.sh, on a pair that 0.3.0 has set up.
exec "$(dirname "$0")/check-upgrade-is-quiet.sh" 77b178fe
