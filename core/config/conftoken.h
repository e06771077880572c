#ifndef CORE_CONFTOKEN_H
#define CORE_CONFTOKEN_H

#include <stdbool.h>
#include <stddef.h>

/* The tokens of libconfig's syntax, for the reader and the editor of files. */

enum conftoken_kind {
	CONFTOKEN_BLANK,       /* one character, which may end a line */
	CONFTOKEN_COMMENT,     /* without the end of its last line */
	CONFTOKEN_INCLUDE,     /* up to the quote after the file's name */
	CONFTOKEN_STRING,      /* with its quotes */
	CONFTOKEN_PUNCTUATION, /* one character */
	CONFTOKEN_WORD,        /* a name, a number, or any other text */
};

struct conftoken {
	enum conftoken_kind kind;
	size_t length;  /* at least 1 */
	bool is_broken; /* it lacks its end, or is no @include "FILE" */
};

/* The token that these n bytes begin with. n must not be 0. */
struct conftoken conftoken_first(const char *s, size_t n);
/* The length of the byte order mark that some editors begin a file with. */
size_t conftoken_mark(const char *s, size_t n);

#endif
