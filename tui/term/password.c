/* A password from the operator, who must not put it on a command line. */
#include "tui/term/password.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "core/base/usertext.h"

/* A pipe from a file may bring a byte order mark. False if it is no text. */
static bool
decode(char *line, size_t size)
{
	struct arena mem = { NULL };
	const char *text =
	    usertext_decode(&mem, line, strlen(line), NULL, NULL);
	const bool fits = text != NULL && strlen(text) < size;

	if (fits)
		memcpy(line, text, strlen(text) + 1);
	arena_free(&mem);
	return fits;
}

int
password_read(char *out, size_t size, struct err *err)
{
	struct termios was, quiet;
	bool terminal = tcgetattr(STDIN_FILENO, &was) == 0;

	if (terminal) {
		quiet = was;
		quiet.c_lflag = (quiet.c_lflag & ~(tcflag_t)ECHO) | ECHONL;
		tcsetattr(STDIN_FILENO, TCSANOW, &quiet);
		fputs("Password: ", stderr);
	}
	if (fgets(out, (int)size, stdin) == NULL)
		out[0] = '\0';
	if (terminal)
		tcsetattr(STDIN_FILENO, TCSANOW, &was);
	out[strcspn(out, "\r\n")] = '\0';
	if (strlen(out) + 1 == size || !decode(out, size) || out[0] == '\0')
		return err_set(err, ERR_USAGE,
		    "expected a password of 1 to %zu bytes on standard input",
		    size - 2);
	return 0;
}
