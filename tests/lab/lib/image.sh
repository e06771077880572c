# shellcheck shell=bash
# The image: built once for each state of the recipe (everything in image/),
# shared by all checkouts, left alone afterwards.

image_stamp() {
	(
		cd "$lab_dir/image" || exit
		{
			echo "${XENDECK_LAB_SUITE:-}"
			grep ^VERSION_CODENAME /etc/os-release
			find . -path ./stock -prune -o -path ./plain -prune -o -type f -print | sort | xargs sha256sum
			[ -z "${XENDECK_LAB_PROFILE:-}" ] || sha256sum "$XENDECK_LAB_PROFILE"/*
		} | sha256sum | cut -c1-12
	)
}

image=$cache/image-$(image_stamp)

image_ready() {
	[ ! -e "$image/root.ext4" ] || return 0
	mkdir -p "$cache/debs"
	exec {image_lock}>"$cache/image.lock"
	flock "$image_lock"
	[ -e "$image/root.ext4" ] || image_build
	exec {image_lock}>&-
}

image_build() {
	local start=$SECONDS build=$lab_dir/image/build
	! is_plain || build=$lab_dir/image/plain/build
	say "building the image, once"
	rm -rf "$cache/image.new"
	mkdir "$cache/image.new"
	"$build" "$cache/image.new" "$cache/debs" >"$cache/image.log" 2>&1 || {
		tail -n 20 "$cache/image.log" >&2
		die "the image could not be built, see $cache/image.log"
	}
	mv "$cache/image.new" "$image"
	image_prune
	say "image built in $((SECONDS - start)) s"
}

# Forget old images that no host of any checkout has its disk on. A new one may be
# another profile's, which the same run of checks needs again.
image_prune() {
	local dir
	for dir in "$cache"/image-*; do
		[ -n "$(find "$dir" -maxdepth 0 -mtime +0)" ] || continue
		find "$cache/labs" -name image -lname "$dir" 2>/dev/null | grep -q . ||
			rm -rf "$dir"
	done
}
