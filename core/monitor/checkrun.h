#ifndef XENDECK_CHECKRUN_H
#define XENDECK_CHECKRUN_H

#include "core/base/arena.h"
#include "core/base/span.h"
#include "core/config/conf.h"
#include "core/model/vmcommand.h"

/* One run of a check or an alarm action: a command or a TCP connection, with a
 * time limit. Unlike a job it is not journalled. It owns its texts. */
struct checkrun {
	struct arena mem;
	const char *argv[VMCOMMAND_WORDS + 12]; /* ends with NULL */
	size_t argc;             /* 0: connect to address and port */
	const char *input;       /* or NULL */
	const char *secret_file; /* its first line leads the input; or NULL */
	const char *address;
	int port;
	struct conf_host login; /* without an address: on this machine */
	int timeout_ms;
	uint32_t service;  /* whose check it is; MODEL_NONE: an action */
	struct span about; /* an action's record */
	int64_t message;   /* of the outbox, or 0 */
	const char
	    *receipt; /* a constant that must begin the output, or NULL */
};

/* Results that are no exit status. */
enum checkrun_failure { CHECKRUN_TIMEOUT = -1, CHECKRUN_BROKEN = -2 };

struct checkrun *checkrun_new(int timeout_ms);
void checkrun_free(struct checkrun *e);
/* Copies the words, which end with NULL. */
void checkrun_add(struct checkrun *e, const char *const *words);

#endif
