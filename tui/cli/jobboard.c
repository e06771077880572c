/* Keeps a job's rows on the terminal. The cursor rests on their first line, and
 * they are erased from there down. So nothing above them is ever erased, even
 * if the terminal has been resized or somebody has typed. */
#include "tui/cli/jobboard.h"

#include <langinfo.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
	FIRST_MS = 300,
	EVERY_MS = 500,
	PLAIN_FIRST_MS = 2000,
	PLAIN_EVERY_MS = 15000,
	MOST_LINES = 12, /* the results need the rest of the screen */
	PLAIN_LINES = 4,
};

/* A command in the background must not move the cursor of another. The reader
 * of a pipe, such as tee or less, prints at any time, and would hit the rows.
 */
static bool
can_erase(void)
{
	const char *term = getenv("TERM");
	struct stat out;

	if (fstat(STDOUT_FILENO, &out) == 0 &&
	    (S_ISFIFO(out.st_mode) || S_ISSOCK(out.st_mode)))
		return false;
	return term != NULL && term[0] != '\0' && strcmp(term, "dumb") != 0 &&
	    tcgetpgrp(STDERR_FILENO) == getpgrp();
}

/* It leaves the last column free, where terminals wrap in different ways. */
static struct jobrows_room
measure(int most_lines)
{
	struct winsize size = { 0 };
	int lines;

	ioctl(STDERR_FILENO, TIOCGWINSZ, &size);
	lines = size.ws_row > 0 ? (size.ws_row + 1) / 2 : most_lines;
	return (struct jobrows_room){
		.columns = (size.ws_col > 0 ? size.ws_col : 80) - 1,
		.lines = lines < most_lines ? lines : most_lines,
		.is_utf8 = strcmp(nl_langinfo(CODESET), "UTF-8") == 0
	};
}

void
jobboard_open(struct jobboard *b, const struct job *job,
    const struct conf *conf, struct mono now)
{
	*b = (struct jobboard){ .due = mono_add_ms(now,
				    can_erase() ? FIRST_MS : PLAIN_FIRST_MS) };
	jobrows_init(&b->rows, job, conf);
}

void
jobboard_wipe(struct jobboard *b)
{
	if (!b->is_drawn)
		return;
	fputs("\r\033[J", stderr);
	b->is_drawn = false;
	b->due = MONO_ZERO;
}

void
jobboard_close(struct jobboard *b)
{
	jobboard_wipe(b);
	jobrows_free(&b->rows);
}

/* In one write, so that it does not flicker. */
static void
redraw(struct jobboard *b, const struct job *job, int64_t wall_ms)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int lines;

	buf_puts(&text, "\r\033[J");
	lines = jobrows_put(&text, &b->rows, job, measure(MOST_LINES), wall_ms);
	if (lines > 0)
		buf_printf(&text, "\033[%dA", lines);
	fputs(text.p, stderr);
	b->is_drawn = true;
	buf_free(&text);
}

static void
print_plain(const struct jobboard *b, const struct job *job, int64_t wall_ms)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (jobrows_put(&text, &b->rows, job, measure(PLAIN_LINES), wall_ms) >
	    0)
		fputs(text.p, stderr);
	buf_free(&text);
}

void
jobboard_draw(struct jobboard *b, const struct job *job, struct mono now,
    int64_t wall_ms, struct mono *next)
{
	if (mono_reached(b->due, now)) {
		bool erases = can_erase();

		if (erases)
			redraw(b, job, wall_ms);
		else
			print_plain(b, job, wall_ms);
		b->due = mono_add_ms(now, erases ? EVERY_MS : PLAIN_EVERY_MS);
	}
	mono_lower(next, b->due);
}
