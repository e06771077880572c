#ifndef TUI_BACKGROUND_H
#define TUI_BACKGROUND_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "core/config/conf.h"

/* Starts a process without a terminal that takes over the jobs that this one has
 * left in the journal, and ends with the last of them (the verb carry-on). To be
 * called when this one's journal is closed. strays: they are all another one's that
 * is gone. Says so on stderr, or that the next xendeck has to take them over. */
void background_carry_on(const struct conf *conf, size_t njobs, bool strays);

/* A process that waits, and takes the jobs over if this one is killed. */
struct background_watch {
	pid_t pid; /* 0: there is none */
	int fd;
	char stamp[CKSUM_TEXT]; /* of the settings that it holds */
};

void background_watch(struct background_watch *w, const struct conf *conf);
void background_unwatch(struct background_watch *w);

#endif
