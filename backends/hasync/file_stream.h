#ifndef BACKENDS_HASTREAM_H
#define BACKENDS_HASTREAM_H

#include <sys/stat.h>

#include "backends/source/spool.h"

/* Files and directories as messages, in either direction. All calls block. */

enum { HASTREAM_PART = 65536 };

/* New ones go to the end. */
enum hastream_kind {
	HASTREAM_FILE = 1,  /* name; then DATA..., END */
	HASTREAM_DIRECTORY, /* name; then its entries, END */
	HASTREAM_LINK,      /* name; then DATA with the target, END */
	HASTREAM_DATA,      /* offset and bytes */
	HASTREAM_END,       /* a file's size, and the mode, owner and time */
	/* Those of forward_transfer.c. */
	HASTREAM_ANSWER,
	HASTREAM_PREPARE,
	HASTREAM_PUT,
	HASTREAM_GET,
	HASTREAM_SAMPLE,
	/* Those of image_link.c. */
	HASTREAM_SHELF,
	HASTREAM_IMAGE,
	HASTREAM_TOMBSTONE,
};

struct hastream {
	struct tool *tool; /* the other end; NULL: in and out */
	int in, out;
	/* It gets the size of each piece of a file. Or NULL. */
	void (*moved)(void *arg, size_t bytes);
	void *arg;
	/* The last message. Its data is followed by a NUL. */
	uint32_t kind;
	int64_t number;
	size_t n;
	char data[HASTREAM_PART + 1];
};

int hastream_say(struct hastream *s, enum hastream_kind kind, int64_t number,
    const char *text, struct err *err);
int hastream_next(struct hastream *s, struct err *err);
/* The same, but any other kind is an error. */
int
hastream_expect(struct hastream *s, enum hastream_kind kind, struct err *err);

/* Sends what a file, device or pipe holds, without its zeros. */
int hastream_send_file(struct hastream *s, int fd, const char *name,
    struct err *err);
/* Sends a file, link or directory as it is. */
int hastream_send_tree(struct hastream *s, int directory, const char *name,
    struct err *err);

/* Creates DIRECTORY/NAME, and nothing outside that, whatever arrives. Unless
 * is_tree, it must be a plain file, and belongs to this user. The directory
 * must be private; the caller removes it after an error. */
int hastream_receive(struct hastream *s, const char *directory,
    const char *name, bool is_tree, struct err *err);

#endif
