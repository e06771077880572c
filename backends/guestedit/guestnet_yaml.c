/* As much of YAML as finding NICs and gateways in netplan's files takes. It
 * never fails: a guest's broken file yields fewer facts. */
#include "backends/guestedit/guestnet_yaml.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

struct walk {
	struct guestnet_yaml path;
	ptrdiff_t columns[GUESTNET_YAML_DEPTH]; /* of the keys */
	int flow;                               /* open brackets */
	int outside[GUESTNET_YAML_DEPTH];       /* the depth at each of them */
	const char *at, *line;
	guestnet_yaml_visit *visit;
	void *arg;
};

static bool
is_blank(char c)
{
	return c == '\0' || c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

static bool
ends_plain(const struct walk *w, const char *at)
{
	return *at == '\0' || *at == '\n' || (*at == ':' && is_blank(at[1])) ||
	    (is_blank(*at) && at[1] == '#') ||
	    (w->flow > 0 && strchr(",]}", *at) != NULL);
}

/* Takes at least one character. */
static void
read_scalar(char word[GUESTNET_YAML_WORD], struct walk *w)
{
	const char *start = w->at, *end = start + 1;

	if (*start == '"' || *start == '\'') {
		end += strcspn(end, *start == '"' ? "\"\n" : "'\n");
		w->at = end + (*end == *start);
		start++;
	} else {
		while (!ends_plain(w, end))
			end++;
		w->at = end;
		while (end > start && is_blank(end[-1]))
			end--;
	}
	snprintf(word, GUESTNET_YAML_WORD, "%.*s", (int)(end - start), start);
	w->at += strspn(w->at, " \t");
}

/* Leaves the keys of block style from that column on. */
static void
leave(struct walk *w, ptrdiff_t column)
{
	while (w->flow == 0 && w->path.depth > 0 &&
	    w->columns[w->path.depth - 1] >= column)
		w->path.depth--;
}

static bool
take_scalar(struct walk *w)
{
	ptrdiff_t column = w->at - w->line;
	char word[GUESTNET_YAML_WORD];

	read_scalar(word, w);
	if (*w->at != ':') {
		w->visit(w->arg, &w->path, word);
		return true;
	}
	w->at++;
	leave(w, column);
	if (w->path.depth == GUESTNET_YAML_DEPTH)
		return false;
	w->columns[w->path.depth] = column;
	memcpy(w->path.keys[w->path.depth++], word, strlen(word) + 1);
	w->visit(w->arg, &w->path, NULL);
	return true;
}

/* Takes one token; false if the nesting is too deep. */
static bool
take(struct walk *w)
{
	char c = *w->at;

	if (c == '\n') {
		w->line = ++w->at;
	} else if (is_blank(c)) {
		w->at++;
	} else if (c == '#') {
		w->at += strcspn(w->at, "\n");
	} else if (c == '&' || c == '!') { /* an anchor or tag */
		w->at += strcspn(w->at, " \n");
	} else if (c == '-' && is_blank(w->at[1])) {
		leave(w, ++w->at - w->line);
		w->visit(w->arg, &w->path, NULL);
	} else if (c == '[' || c == '{') {
		if (w->flow == GUESTNET_YAML_DEPTH)
			return false;
		w->outside[w->flow++] = w->path.depth;
		w->at++;
		w->visit(w->arg, &w->path, NULL);
	} else if (w->flow > 0 && strchr(",]}", c) != NULL) {
		w->path.depth = w->outside[w->flow - 1];
		w->flow -= c != ',';
		w->at++;
	} else {
		return take_scalar(w);
	}
	return true;
}

void
guestnet_yaml_walk(const char *text, guestnet_yaml_visit *visit, void *arg)
{
	struct walk w = {
		.at = text, .line = text, .visit = visit, .arg = arg
	};

	while (*w.at != '\0' && take(&w))
		continue;
}
