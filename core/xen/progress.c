/* Splits a command's output into lines: libxc's progress reports become
 * figures (tools/libs/toollog/xtl_logger_stdio.c prints them), everything else
 * is kept as words. Neither a line nor the words ever grow beyond their place,
 * whatever a host sends. */
#include "core/xen/progress.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/utf8.h"

void
progress_init(struct progress *p)
{
	*p = (struct progress){ .pm = -1, .round = -1 };
}

/* A number of at most 15 digits, so that a thousand times it fits. */
static const char *
parse_number(const char *s, int64_t *v)
{
	size_t n = 0;

	for (*v = 0; s[n] >= '0' && s[n] <= '9'; n++) {
		if (n == 15)
			return NULL;
		*v = *v * 10 + (s[n] - '0');
	}
	return n == 0 ? NULL : s + n;
}

bool
progress_parse(const char *line, int *pm, int *round, int64_t *frames)
{
	static const char mark[] = "xc: progress: ", iter[] = "iteration ";
	static const char pages[] = "Frames";
	const char *s = strstr(line, mark), *colon, *it;
	int64_t done, total, n;

	if (s == NULL || (colon = strstr(s + sizeof mark - 1, ": ")) == NULL)
		return false;
	*pm = *round = -1;
	*frames = -1;
	it = strstr(s, iter);
	if (it != NULL && it < colon &&
	    parse_number(it + sizeof iter - 1, &n) != NULL && n < 1000000)
		*round = (int)n;
	s = parse_number(colon + 2, &done);
	if (s == NULL || *s != '/' || parse_number(s + 1, &total) == NULL)
		return true;
	if (strncmp(strstr(line, mark) + sizeof mark - 1, pages,
		sizeof pages - 1) == 0)
		*frames = done;
	if (total > 0)
		*pm = done >= total ? 1000 : (int)(done * 1000 / total);
	return true;
}

/* The oldest line that is no warning, or else the oldest. Warnings thus keep
 * up to half of the room. */
static char *
line_to_drop(struct progress *p)
{
	static const char mark[] = "warning: ";
	char *line = p->words;

	while (strncmp(line, mark, sizeof mark - 1) == 0)
		line += strcspn(line, "\n") + 1;
	return *line != '\0' && line - p->words <= PROGRESS_WORDS / 2 ? line :
	    p->words;
}

static void
add_words(struct progress *p, const char *line)
{
	char clean[PROGRESS_LINE * 3 + 2];
	size_t n = utf8_clean(clean, sizeof clean - 1, line, strlen(line));

	clean[n++] = '\n';
	while (p->nwords + n > PROGRESS_WORDS) {
		char *from = line_to_drop(p);
		size_t drop = strcspn(from, "\n") + 1;

		p->nwords -= drop;
		memmove(from, from + drop, strlen(from + drop) + 1);
	}
	memcpy(p->words + p->nwords, clean, n);
	p->nwords += n;
	p->words[p->nwords] = '\0';
}

static void
count(struct progress *p, int64_t frames)
{
	/* Far more than any machine has: whoever says so is not counted. */
	static const int64_t frames_max = INT64_C(1) << 34;
	int64_t kb = frames * 4;

	if (frames < 0 || frames > frames_max || p->kb > frames_max << 16)
		return;
	p->kb += kb < p->round_kb ? kb : kb - p->round_kb;
	p->round_kb = kb;
}

/* A task's "xendeck-progress: DONE/TOTAL", in KiB. */
static bool
take_meter(struct progress *p)
{
	static const char mark[] = "xendeck-progress: ";
	int64_t done, total;
	const char *s;

	if (strncmp(p->line, mark, sizeof mark - 1) != 0)
		return false;
	s = parse_number(p->line + sizeof mark - 1, &done);
	if (s != NULL && *s == '/' && parse_number(s + 1, &total) != NULL) {
		count(p, done / 4);
		p->left_kb = done < total ? total - done : 0;
		p->pm = done < total ? (int)(done * 1000 / total) : 1000;
	}
	return true;
}

/* A task's "MARK VALUE". Without a value the field is empty again. */
static bool
take_field(char field[PROGRESS_LINE], const char *line, const char *mark)
{
	if (strncmp(line, mark, strlen(mark)) != 0)
		return false;
	line += strlen(mark);
	line += *line == ' ';
	utf8_clean(field, PROGRESS_LINE, line, strlen(line));
	return true;
}

static void
take_line(struct progress *p)
{
	int64_t frames;
	int pm, round;

	for (size_t i = 0; i < p->nline; i++)
		if (p->line[i] == '\t' || p->line[i] == '\0')
			p->line[i] = ' ';
	while (p->nline > 0 && p->line[p->nline - 1] == ' ')
		p->nline--;
	p->line[p->nline] = '\0';
	if (p->nline == 0)
		return;
	p->nline = 0;
	if (take_meter(p) || take_field(p->waits, p->line, "xendeck-waiting:") ||
	    take_field(p->verdict, p->line, PROGRESS_VERDICT) ||
	    take_field(p->store, p->line, PROGRESS_STORE) ||
	    take_field(p->surge, p->line, PROGRESS_SURGE) ||
	    take_field(p->difference, p->line, PROGRESS_DIFFERENCE) ||
	    take_field(p->removal, p->line, PROGRESS_REMOVAL) ||
	    take_field(p->warning, p->line, PROGRESS_WARNING))
		return;
	if (progress_parse(p->line, &pm, &round, &frames)) {
		count(p, frames);
		/* "End of stream: 0/0" tells nothing. */
		p->pm = pm >= 0 ? pm : p->pm;
		p->round = round >= 0 ? round : p->round;
		return;
	}
	if (strstr(p->line, "Migration failed during final handshake") != NULL)
		p->handshake = true;
	if (strstr(p->line, "Transfer complete") != NULL ||
	    strstr(p->line, "migration sender:") != NULL)
		p->handing = true;
	add_words(p, p->line);
}

void
progress_feed(struct progress *p, const char *data, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (data[i] == '\n' || data[i] == '\r')
			take_line(p);
		else if (p->nline < sizeof p->line - 1)
			p->line[p->nline++] = data[i];
	}
}

void
progress_end(struct progress *p)
{
	take_line(p);
}
