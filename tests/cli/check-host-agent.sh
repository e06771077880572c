#!/bin/bash
# host add installs and renews the agent: as a copy, from a build on a host, or
# from --package. tests/cluster/check-other-release.sh has the real build.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
export LOGINS=real # host add sets them up
need dpkg-deb
# shellcheck source=tests/lib/servers.sh
. tests/lib/servers.sh
# shellcheck source=tests/lib/programs.sh
. tests/lib/programs.sh
serve_env="HEALTH_ROOT=/nonexistent XENDOM_CONFIG=$tmp/xendomains" servers alpha beta
can_build server alpha beta

copy=root/usr/local/sbin/xendeck-agent packaged=root/usr/sbin/xendeck-agent
add_both() { add "$1" alpha beta --bridge none "${@:2}"; } # CODE OPTION...
agent_is() { "$tmp/$1/$copy" --version | grep -qx "xendeck-agent $2, built for Xen $3" || fail "$1 has another agent"; } # HOST VERSION XEN

round='fresh servers get the agent of this machine'
own_agent "$version" 4.17
add_both 0 --dry-run
in_order 'reboot into Xen' "install this machine's xendeck-agent"
[ -z "$(find "$tmp"/*/root -name '*xendeck*')" ] || fail 'the survey has left files'
add_both 0
for h in alpha beta; do cmp "$prefix/sbin/xendeck-agent" "$tmp/$h/$copy"; done

round="after an upgrade of Xen, one host builds for both"
own_agent "$version" 4.14
sed -i 's/4\.17/4.14/' "$tmp"/*/$copy
add_both 0
says err 'alpha builds .*--no-agent'
for h in alpha beta; do agent_is $h "$version" 4.17; done
[ "$(builds)" = 1 ] || fail 'not one build'
holds alpha/mmdebstrap.arguments '^--include=build-essential,debhelper-compat,[-a-z0-9,.]*libxen-dev[-a-z0-9,.]*$'
holds alpha/mmdebstrap.arguments "^$tmp/alpha/root/etc/apt/sources.list\$"
[ ! -e "$tmp/alpha/root/var/cache/xendeck-build/work" ] || fail 'the root is left'

add_both 0
says err 'Nothing to do'

round='a new source, and builds that fail'
gzip -dc "$archive" | gzip -1 >"$tmp/other.gz"
mv "$tmp/other.gz" "$archive"
add_both 0 --no-agent
says err 'Nothing to do'
echo 1000 >"$tmp/alpha/free"
touch "$tmp/beta/fail.mmdebstrap"
add_both 0
says out 'beta: warning: cannot build xendeck-agent: .*E: mmdebstrap is broken.*xendeck-build.log'
for h in alpha beta; do says out "warning: $h gets no new agent.* xendeck host add $h"; done
mv "$tmp"/beta/{fail,idle}.mmdebstrap
add_both 0
says out 'warning: .*has made no package xendeck'
[ ! -e "$tmp/beta/root/var/cache/xendeck-build/work" ] || fail 'the root is left'
rm "$tmp/beta/idle.mmdebstrap"
touch "$tmp/alpha/idle.apt-get"
add_both 1
says err 'apt did not install xendeck-agent'
rm "$tmp/alpha/idle.apt-get"
before=$(builds)
add_both 0
[ "$(builds)" = "$before" ] || fail 'the finished build was repeated'
cmp "$tmp"/{alpha,beta}/$packaged

round='without a way to the agent, the hosts are set up all the same'
rm "$tmp"/*/{$copy,$packaged}
mv "$archive" "$tmp/archive"
add_both 0
says err "alpha gets no agent.*is for Xen 4.14, not 4.17.*without its source archive"
own_agent 0.0.1 4.17
add_both 0
says err 'beta gets no agent.*which this machine lacks'
"$build/xendeck" -c "$tmp/c.conf" doctor --json >"$tmp/out" 2>"$tmp/err" || :
says out '"agent", "result": "hint".*xendeck host add alpha beta`'
[ "$(grep -c 'Without xendeck-agent' "$tmp/out")" = 1 ] || fail 'doctor gives not one hint'

round=--package
"$tmp/make-package" "$tmp/good one.deb" xendeck-agent "$version" 4.17
"$tmp/make-package" "$tmp/xen.deb" xendeck-agent "$version" 4.20
"$tmp/make-package" "$tmp/old.deb" xendeck-agent 0.0.1 4.17
"$tmp/make-package" "$tmp/else.deb" hello "$version" 4.17
before=$(changes)
add_both 4 --package "$tmp/xen.deb"
says err 'xen.deb fits no host.*Xen 4.20, not 4.17'
says err 'make deb'
add_both 4 --package "$tmp/old.deb"
says err 'old.deb fits no host.*older'
for file in else.deb c.conf; do
	add_both 1 --package "$tmp/$file"
	says err "$file.*not a Debian package of xendeck"
done
add_both 1 --package "$tmp/missing.deb"
says err 'cannot read .*missing.deb'
[ "$(changes)" = "$before" ] || fail 'something has changed'
add_both 0 --package "$tmp/good one.deb"
[ -x "$tmp/beta/$packaged" ] || fail 'beta has no agent'

round='a newer agent stays, and so does the choice of the shell observer'
rm "$tmp"/*/$packaged
own_agent 99.0.0 4.17
cp "$prefix/sbin/xendeck-agent" "$tmp/alpha/$copy"
own_agent "$version" 4.17
sed -i 's/{ name = "beta";/& observer = "shell";/' "$tmp/c.conf"
add_both 0
says err 'Nothing to do'
agent_is alpha 99.0.0 4.17
exit $bad
