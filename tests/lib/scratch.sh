# shellcheck shell=bash
# Checks name their files from the top of the source, but must not work there: a path
# that comes out empty would mean the checkout. So they work in a folder of links.

source_top=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd) || exit 1

enter_scratch() { # NEW-FOLDER
	mkdir "$1" && cd "$1" && ln -s "$source_top"/* . || exit 1
}
