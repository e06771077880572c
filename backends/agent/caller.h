#ifndef BACKENDS_AGENT_CALLER_H
#define BACKENDS_AGENT_CALLER_H

/* The user who started the agent through sudo. A sudoers rule admits any
 * arguments, so the agent must not lend that user root's right to read. */
struct caller;

/* Why a file could be opened for the caller. */
enum caller_right {
	CALLER_MAY_READ,  /* the caller's own permissions allow it */
	CALLER_IN_XEN,    /* root has put it into Xen's folder */
	CALLER_ELSEWHERE, /* it lies elsewhere, and root owns it */
};

/* sudo_uid is the value of SUDO_UID, and xen_folder is normally /etc/xen.
 * Returns NULL if no limit applies: sudo_uid is NULL or root's, or this process
 * is not root. A value that is no user ID counts as the user "nobody". */
struct caller *caller_new(const char *sudo_uid, const char *xen_folder);
void caller_free(struct caller *c); /* NULL is fine */

/* Opens a file to read it, if the caller may or root has put it in place. With
 * any right but CALLER_MAY_READ, the content must be checked before it is
 * shown. c may be NULL. Returns the descriptor, or -1 and errno: EACCES for a
 * refusal. */
int
caller_open(const struct caller *c, const char *path, enum caller_right *right);

#endif
