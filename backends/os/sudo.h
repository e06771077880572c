#ifndef BACKENDS_SUDO_H
#define BACKENDS_SUDO_H

/* For scripts that read xenstore: $S becomes what such commands need in front,
 * by $sudo, "no" where none is wanted. They have an `end` that takes a word. */
#define SUDO_SCRIPT \
	"S=\n" \
	"if [ \"$sudo\" != no ] && [ \"$(id -u)\" != 0 ]; then\n" \
	"	S='sudo -n'\n" \
	"	$S true 2>/dev/null ||\n" \
	"	    $S xenstore-read domid >/dev/null 2>&1 || end denied\n" \
	"fi\n"

#endif
