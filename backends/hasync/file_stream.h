#ifndef BACKENDS_HASYNC_FILE_STREAM_H
#define BACKENDS_HASYNC_FILE_STREAM_H

#include <sys/stat.h>

#include "backends/source/spool.h"

/* Files and directories as messages, in either direction. All calls block. */

enum { FILE_STREAM_PART = 65536 };

/* New ones go to the end. */
enum file_stream_kind {
	FILE_STREAM_FILE = 1,  /* name; then DATA..., END */
	FILE_STREAM_DIRECTORY, /* name; then its entries, END */
	FILE_STREAM_LINK,      /* name; then DATA with the target, END */
	FILE_STREAM_DATA,      /* offset and bytes */
	FILE_STREAM_END,       /* a file's size, and the mode, owner and time */
	/* Those of forward_transfer.c. */
	FILE_STREAM_ANSWER,
	FILE_STREAM_PREPARE,
	FILE_STREAM_PUT,
	FILE_STREAM_GET,
	FILE_STREAM_SAMPLE,
	/* Those of image_link.c. */
	FILE_STREAM_SHELF,
	FILE_STREAM_IMAGE,
	FILE_STREAM_TOMBSTONE,
};

struct file_stream {
	struct tool *tool; /* the other end; NULL: in and out */
	int in, out;
	/* It gets the size of each piece of a file. Or NULL. */
	void (*moved)(void *arg, size_t bytes);
	void *arg;
	/* The last message. Its data is followed by a NUL. */
	uint32_t kind;
	int64_t number;
	size_t n;
	char data[FILE_STREAM_PART + 1];
};

int file_stream_say(struct file_stream *s, enum file_stream_kind kind,
    int64_t number, const char *text, struct err *err);
int file_stream_next(struct file_stream *s, struct err *err);
/* The same, but any other kind is an error. */
int file_stream_expect(struct file_stream *s, enum file_stream_kind kind,
    struct err *err);

/* Sends what a file, device or pipe holds, without its zeros. */
int file_stream_send_file(struct file_stream *s, int fd, const char *name,
    struct err *err);
/* Sends a file, link or directory as it is. */
int file_stream_send_tree(struct file_stream *s, int directory,
    const char *name, struct err *err);

/* Creates DIRECTORY/NAME, and nothing outside that, whatever arrives. Unless
 * is_tree, it must be a plain file, and belongs to this user. The directory
 * must be private; the caller removes it after an error. */
int file_stream_receive(struct file_stream *s, const char *directory,
    const char *name, bool is_tree, struct err *err);

#endif
