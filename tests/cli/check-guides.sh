#!/bin/bash
# The README and the guides name only commands, options and settings that exist,
# their links lead somewhere, and the index lists every guide.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

name='the guides'
python3 tests/lib/guides.py "$build" . || fail \
    'correct these; the names of other programs go into tests/lib/guides-foreign.txt'

name='a planted guide'
doc=$tmp/tree/share/doc
mkdir -p "$doc/internals"
printf 'See share/doc/gone.md.\n\n    xendeck lisst\n' > "$tmp/tree/README"
echo '[good](good.md)' > "$doc/index.md"
echo '[up](../good.md#moved)' > "$doc/internals/deep.md"
cat > "$doc/good.md" <<'EOF'
# A VM's `life`

Run `backup restore VM --as NAME` or `:if`, set `max_loss`, and [read on](#a-vms-life).

    $ xendeck --demo list --wide | grep --color web
    xendeck prints this = output;
EOF
cat > "$doc/bad.md" <<'EOF'
`xendeck teleport`, `agent install`, `backup melt VM`, `:warp`, `defrag`, `guard nap`
`start --keep-last`, `--sideways`, `create -Z`, `xendeck --dem list`
`fence_dealy`, `colour = "red"`, `storage.max_loss`
[a](missing.md), [b](good.md#nowhere), [c](#not-here)

    sudo xendeck -H adler migrate web1 \
        --quickly
    xendeck config set cluster.berlin.every 1h
    vms = ( { match = "db*"; urgency = 1; } );
EOF
python3 tests/lib/guides.py "$build" "$tmp/tree" > "$tmp/out" && fail 'it passed'
diff - <(sed 's,^share/doc/,,' "$tmp/out") <<'EOF' || fail 'expected other findings'
README:1: dead link: share/doc/gone.md
README:3: unknown command: lisst
bad.md:1: unknown command: teleport
bad.md:1: unknown command: agent install
bad.md:1: unknown command: backup melt
bad.md:1: unknown command: warp
bad.md:1: unknown command or setting: defrag
bad.md:1: unknown command: guard nap
bad.md:2: unknown option of start: --keep-last
bad.md:2: unknown option: --sideways
bad.md:2: unknown option of create: -Z
bad.md:2: unknown option: --dem
bad.md:3: unknown setting: fence_dealy
bad.md:3: unknown setting: colour
bad.md:3: unknown setting: storage.max_loss
bad.md:4: dead link: missing.md
bad.md:4: dead anchor: good.md#nowhere
bad.md:4: dead anchor: #not-here
bad.md:6: unknown option of migrate: --quickly
bad.md:8: unknown setting: cluster.berlin.every
bad.md:9: unknown setting: urgency
index.md:1: missing guide: bad.md
internals/deep.md:1: dead anchor: ../good.md#moved
EOF
exit $bad
