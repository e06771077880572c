#!/bin/bash
# The story of check-upgrade-from-release.sh, on a pair that 0.2.0 has set up.
exec "$(dirname "$0")/check-upgrade-from-release.sh" 5799688e
