/* The filter for escape sequences. A newline ends any sequence, so that one
 * which never ends cannot hide the rest. */
#include "tui/term/plaintext.h"

#include <string.h>

static bool
is_among(char b, const char *set)
{
	return b != '\0' && strchr(set, b) != NULL;
}

static enum plaintext_state
next_state(enum plaintext_state state, char b)
{
	switch (state) {
	case PLAINTEXT_TEXT: return b == '\033' ? PLAINTEXT_ESC : state;
	case PLAINTEXT_ESC:
		if (b == '[')
			return PLAINTEXT_CONTROL;
		if (is_among(b, "]P^_X"))
			return PLAINTEXT_STRING;
		return is_among(b, " #%()*+") ? state : PLAINTEXT_TEXT;
	case PLAINTEXT_CONTROL:
		return b >= '@' || b == '\n' ? PLAINTEXT_TEXT : state;
	case PLAINTEXT_STRING:
		if (b == '\033')
			return PLAINTEXT_STRING_ESC;
		return is_among(b, "\007\n") ? PLAINTEXT_TEXT : state;
	case PLAINTEXT_STRING_ESC: break;
	}
	return PLAINTEXT_TEXT;
}

bool
plaintext_keeps(enum plaintext_state *state, char b)
{
	bool was_text = *state == PLAINTEXT_TEXT;

	*state = next_state(*state, b);
	return was_text && *state == PLAINTEXT_TEXT;
}
