#ifndef CORE_PROGRESS_H
#define CORE_PROGRESS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* What a command prints, as it comes: how far it is, and its last words. */

enum {
	PROGRESS_WORDS = 2048, /* bytes of its words, the last ones */
	PROGRESS_LINE = 256,   /* a line that is longer is cut */
};

/* A step prints the fields of its result ahead of its sentence, a line each. */
#define PROGRESS_VERDICT "xendeck-verdict:"
#define PROGRESS_WARNING "xendeck-warning:"
#define PROGRESS_STORE "xendeck-store:"
#define PROGRESS_SURGE "xendeck-surge:"
#define PROGRESS_DIFFERENCE "xendeck-difference:"
#define PROGRESS_REMOVAL "xendeck-removal:"

struct progress {
	int pm;         /* per mille of this round; -1: unknown */
	int round;      /* of a migration's copying, from 0; -1: unknown */
	int64_t kb;     /* of memory, copied since it began, all rounds together */
	int64_t round_kb; /* in this one */
	int64_t left_kb;  /* of the disk that a task copies */
	bool handshake; /* a migration broke where nobody knows who has the VM */
	bool handing;   /* the target has all of it: a migration's last moment */
	char waits[PROGRESS_LINE]; /* why a task stands still; or "" */
	char verdict[PROGRESS_LINE]; /* as NOTICE_VERDICT stores it; or "" */
	char warning[PROGRESS_LINE]; /* why a whole backup needs an alarm; or "" */
	char store[PROGRESS_LINE]; /* core/model/storestate.h; or "" */
	char surge[PROGRESS_LINE]; /* core/model/surgestate.h; or "" */
	char difference[PROGRESS_LINE]; /* core/model/difference.h; or "" */
	char removal[PROGRESS_LINE]; /* core/model/removal.h; or "" */
	char line[PROGRESS_LINE];
	size_t nline;
	char words[PROGRESS_WORDS + 1]; /* whole lines of clean text */
	size_t nwords;
};

void progress_init(struct progress *p);
/* Foreign bytes, in pieces of any size. */
void progress_feed(struct progress *p, const char *data, size_t n);
/* There is no more: what is left is a line, too. */
void progress_end(struct progress *p);

/* One line of libxc's (xc: progress: TEXT: DONE/TOTAL PERCENT), with `xl -t`,
 * `-T` or without. *frames: done, where that is what is counted: pages of 4 KiB; else
 * -1. Returns whether it was one. */
bool progress_parse(const char *line, int *pm, int *round, int64_t *frames);

#endif
