#ifndef BACKENDS_SUDO_H
#define BACKENDS_SUDO_H

#include "core/config/conf.h"

/* Shell text that decides on sudo where a command runs. */

/* sudo searches only its secure_path, which may lack /usr/local. */
#define SUDO_FULL_PATH "PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"

/* A condition, for a script whose $1 is sudo_mode(): whether that program is to
 * run through sudo. */
#define SUDO_IS_NEEDED(program) \
	"[ \"$(id -u)\" != 0 ] && { [ \"$1\" = must ] || " \
	"sudo -n -l " program " >/dev/null 2>&1 </dev/null; }"

/* An entry that names neither a user nor sudo may be for a login that has its
 * own rights, so there a refusal of sudo is no error. */
static inline const char *
sudo_mode(const struct conf_host *h)
{
	return h->user != NULL || h->sudo == TRI_YES ? "must" : "may";
}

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
