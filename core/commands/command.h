#ifndef CORE_COMMAND_H
#define CORE_COMMAND_H

#include <stdint.h>

#include "core/base/buf.h"
#include "core/config/conf.h"
#include "core/base/err.h"
#include "core/commands/request.h"

/* The one place that knows how a request is said to a host: xl(1), lvm(8) and
 * a few words of POSIX shell, as argv lists. Nothing is pasted into a shell:
 * what varies is an argument of its own, and domains go by their number. */

struct command {
	char **argv;          /* ends with NULL */
	/* What runs on r->to meanwhile, while the console carries the bytes
	 * between the two (core/commands/runner.h); NULL: nothing. */
	char **there;
	const char *input;    /* for its standard input, or NULL; the request's */
	bool has_arguments;   /* the input is its further words, a line each */
	int64_t limit_ms;     /* when it should have ended; then it hangs */
};

/* Fills an empty command. -1 when the request lacks something or what it has
 * cannot be said: one sentence. */
int command_build(struct command *c, const struct conf *conf,
    const struct request *r, struct err *err);
void command_free(struct command *c);

/* What a shutdown's command prints last, if the guest had to be destroyed. */
#define COMMAND_KILLED "xendeck-killed"

/* As a shell would take it: "xl shutdown -F 12". For people, and to be pasted
 * on that host; what runs elsewhere follows behind a comment. */
int command_text(struct buf *out, const struct command *c);

/* Appends only the words that it gets by its input. */
int command_put_arguments(struct buf *out, const struct command *c);

#endif
