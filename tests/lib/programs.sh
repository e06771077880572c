# shellcheck shell=bash disable=SC2034,SC2154
# Gives mock hosts apt sources and a build that takes no time: see
# tests/fixtures/bin/packager. $build becomes an installed xendeck in $prefix.

version=$("$build/xendeck" --version | cut -d ' ' -f 2)
prefix=$tmp/prefix
archive=$prefix/share/xendeck/source-$version.tar.gz
install -D "$build/xendeck" "$prefix/bin/xendeck"
install -D -m 644 "$build/source-$version.tar.gz" "$archive"
real_build=$build build=$prefix/bin

# FILE NAME VERSION XEN. The agent only prints its version.
install /dev/fd/0 "$tmp/make-package" <<END
#!/bin/sh -e
tree=\$(mktemp -d "$tmp/tree.XXX")
mkdir -p -m 755 "\$tree/DEBIAN" "\$tree/usr/bin" "\$tree/usr/sbin"
printf '%s\n' "Package: \$2" "Version: \$3" 'Architecture: all' 'Maintainer: x' 'Description: x' >"\$tree/DEBIAN/control"
case \$2 in
xendeck) printf '#!/bin/sh\n# %s\nLD_LIBRARY_PATH= exec "$real_build/xendeck" "\$@"\n' "\$3" >"\$tree/usr/bin/\$2" ;;
*) printf '#!/bin/sh\n# %s\necho "%s %s, built for Xen %s"\n' "\$3" "\$2" "\${3%~*}" "\$4" >"\$tree/usr/sbin/\$2" ;;
esac
chmod -R 755 "\$tree"
dpkg-deb -Znone --build "\$tree" "\$1" >/dev/null
END

own_agent() { # VERSION XEN
	printf '#!/bin/sh\necho "xendeck-agent %s, built for Xen %s"\n' "$@" | install -D /dev/fd/0 "$prefix/sbin/xendeck-agent"
}

can_build() { # OTHER-MOCK HOST...: the first host has the tools of all
	local h tool
	for tool in apt-get dpkg-query mmdebstrap unshare df; do
		ln -sf "$PWD/tests/fixtures/bin/packager" "$tmp/$2/bin/$tool"
	done
	for h in "${@:2}"; do
		echo "$PWD/tests/fixtures/bin/$1" >"$tmp/$h/other-tools"
		echo 9000000 >"$tmp/$h/free"
		echo VERSION_CODENAME=bookworm >>"$tmp/$h/root/etc/os-release"
		mkdir -p "$tmp/$h/root/etc/apt"
		echo 'deb http://mirror.invalid/debian bookworm main' >"$tmp/$h/root/etc/apt/sources.list"
	done
}

builds() { cat "$tmp"/*/acts | grep -c mmdebstrap || :; }
