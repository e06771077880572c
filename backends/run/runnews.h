#ifndef BACKENDS_RUNNEWS_H
#define BACKENDS_RUNNEWS_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/buf.h"
#include "core/base/mono.h"

/* Reads what the remote side of a run (runscript.h) says: words, each on a
 * line of its own behind a token, and between them what the command printed.
 * Whatever comes before the first word is a login script's. */

enum { RUNNEWS_TOKEN = 33, RUNNEWS_TEXT_MAX = 512 };

enum runnews_word {
	RUNNEWS_READY,  /* the script has the token; nothing has happened */
	RUNNEWS_BEGAN,  /* the host has a record; output may follow */
	RUNNEWS_END,    /* text: the exit status */
	RUNNEWS_NO,     /* text: why nothing was run */
	RUNNEWS_ABSENT, /* no record, and no other boot than was asked about */
	RUNNEWS_GONE,   /* no record of this boot */
	RUNNEWS_LOST,   /* text: why nobody there can tell */
	RUNNEWS_OK,     /* what was asked for is done */
	RUNNEWS_BEAT,   /* still there */
	RUNNEWS_WORDS,
};

/* A new one; now is taken where there is no better randomness yet. */
void runnews_token(char out[RUNNEWS_TOKEN], struct mono now);

struct runnews_cb {
	void (*word)(void *arg, enum runnews_word word, const char *text);
	void (*output)(void *arg, const char *p, size_t n);
};

struct runnews {
	char mark[RUNNEWS_TOKEN + 3]; /* newline, token, blank */
	size_t nmark;
	struct buf in;    /* not taken yet */
	bool began;       /* what is no word is the command's */
	const struct runnews_cb *cb;
	void *arg;
};

void runnews_init(struct runnews *r, const char *token,
    const struct runnews_cb *cb, void *arg);
void runnews_free(struct runnews *r);
void runnews_feed(struct runnews *r, const char *p, size_t n);

#endif
