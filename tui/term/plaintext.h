#ifndef TUI_PLAINTEXT_H
#define TUI_PLAINTEXT_H

#include <stdbool.h>

/* Tells a guest's text from its escape sequences (ECMA-48, 5). */

enum plaintext_state {
	PLAINTEXT_TEXT, /* at the beginning */
	PLAINTEXT_ESC,
	PLAINTEXT_CONTROL,
	PLAINTEXT_STRING,
	PLAINTEXT_STRING_ESC,
};

/* Takes the next byte of a stream; false if it belongs to a sequence. */
bool plaintext_keeps(enum plaintext_state *state, char b);

#endif
