#ifndef BACKENDS_SUDO_H
#define BACKENDS_SUDO_H

/* sudo searches only its secure_path, which may lack /usr/local. */
#define SUDO_FULL_PATH "PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"

/* For scripts that read xenstore: $S becomes what such commands need in front,
 * by $sudo, "no" where none is wanted, and $XS the path of xenstore-read. They
 * have an `end` that takes a word. */
#define SUDO_SCRIPT \
	SUDO_FULL_PATH "\n" \
	"S=\n" \
	"XS=$(command -v xenstore-read) || XS=xenstore-read\n" \
	"if [ \"$sudo\" != no ] && [ \"$(id -u)\" != 0 ]; then\n" \
	"	S='sudo -n'\n" \
	"	$S true 2>/dev/null ||\n" \
	"	    $S \"$XS\" domid >/dev/null 2>&1 || end denied\n" \
	"fi\n"

#endif
