#ifndef TUI_FORWARD_FILES_H
#define TUI_FORWARD_FILES_H

#include "tui/call/call.h"
#include "tui/session/hopfiles.h"

/* Which files travel with a forwarded command, from where it was typed. */

struct forward_files {
	const struct hop *hop;
	const struct verb_call *call;
	const char *const *server; /* the words for hopfiles_open */
	struct hopfiles *link;     /* NULL until a file needs it */
	char *result;              /* the path to fetch; or NULL */
	enum hopfiles_result result_kind;
};

/* Before the command. */
int forward_files_send(struct forward_files *f, struct err *err);
/* Before the console: the public keys that its forms offer. */
void forward_files_send_keys(struct forward_files *f);
/* In any case. rc is the command's exit code or -1, and so is the result. */
int forward_files_finish(struct forward_files *f, int rc, struct err *err);

#endif
