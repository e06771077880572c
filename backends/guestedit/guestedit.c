/* The part of sed that adapting a guest needs. A file is written only if it
 * changes, so an absent one stays absent. */
#include "backends/guestedit/guestedit.h"

#include <regex.h>
#include <stdio.h>
#include <string.h>

static void
add_replacement(struct buf *out, const char *with, const char *line,
    const regmatch_t match[2])
{
	for (; *with != '\0'; with++) {
		const regmatch_t *m = *with == '&' ? &match[0] : NULL;

		if (with[0] == '\\' && with[1] == '1') {
			m = &match[1];
			with++;
		}
		if (m == NULL)
			buf_add(out, with, 1);
		else if (m->rm_so >= 0)
			buf_add(out, line + m->rm_so,
			    (size_t)(m->rm_eo - m->rm_so));
	}
}

/* `ending` is the line's newline, if it had one. -1: out is full. */
static int
add_line(struct buf *out, const char *line, const char *ending,
    const struct guestedit_rule *rule, const regex_t *re)
{
	bool search =
	    (rule->unless == NULL || strstr(line, rule->unless) == NULL) &&
	    (rule->only == NULL || strstr(line, rule->only) != NULL);
	regmatch_t match[2];

	for (int flags = 0; search && regexec(re, line, 2, match, flags) == 0;
	     flags = REG_NOTBOL) {
		if (rule->with == NULL)
			return 0;
		buf_add(out, line, (size_t)match[0].rm_so);
		add_replacement(out, rule->with, line, match);
		line += match[0].rm_eo;
		search = rule->global && match[0].rm_eo > 0;
	}
	return buf_printf(out, "%s%s", line, ending);
}

const char *
guestedit_text(struct guestfs *g, const char *path, const char *text,
    const struct guestedit_rule *rule, struct err *err)
{
	char *line = arena_strdup(&g->run->mem, text);
	const char *result = NULL;
	struct buf out = BUF_INIT(GUESTFS_FILE_MAX);
	regex_t re;
	int rc = 0;

	if (regcomp(&re, rule->pattern, REG_EXTENDED) != 0) {
		err_set(err, ERR_FAILED, "cannot compile %s", rule->pattern);
		return NULL;
	}
	while (rc == 0 && *line != '\0') {
		size_t length = strcspn(line, "\n");
		const char *ending = line[length] == '\n' ? "\n" : "";

		line[length] = '\0';
		rc = add_line(&out, line, ending, rule, &re);
		line += length + strlen(ending);
	}
	if (rc == 0)
		result = arena_strdup(&g->run->mem, out.len > 0 ? out.p : "");
	else
		err_set(err, ERR_FAILED, "%s in the guest is too large", path);
	buf_free(&out);
	regfree(&re);
	return result;
}

const char *
guestedit_filter(struct guestfs *g, const char *path,
    const struct guestedit_rule *rule, struct err *err)
{
	const char *text = guestfs_read(g, path, err);

	return text != NULL ? guestedit_text(g, path, text, rule, err) : NULL;
}

const char *
guestedit_append(struct guestfs *g, const char *text, const char *lines)
{
	bool ended = *text == '\0' || text[strlen(text) - 1] == '\n';

	return taskrun_text(g->run, "%s%s%s", text, ended ? "" : "\n", lines);
}

static int
save(struct guestfs *g, const char *path, const char *before, const char *after,
    const char *why, struct err *err)
{
	int mode;

	if (strcmp(before, after) == 0)
		return 0;
	mode = guestfs_mode(g, path, err);
	if (mode < 0 || guestfs_write(g, path, after, (mode_t)mode, err) != 0)
		return -1;
	printf("fixed %s: %s\n", path, why);
	return 0;
}

int
guestedit_save(struct guestfs *g, const char *path, const char *text,
    const char *why, struct err *err)
{
	const char *before = guestfs_read(g, path, err);

	return before != NULL ? save(g, path, before, text, why, err) : -1;
}

static int
apply(struct guestfs *g, const struct guestedit *e, struct err *err)
{
	const char *before = guestfs_read(g, e->path, err), *after = before;

	for (size_t i = 0; after != NULL && i < GUESTEDIT_RULES; i++)
		if (e->rules[i].pattern != NULL)
			after = guestedit_text(g, e->path, after, &e->rules[i],
			    err);
	if (after == NULL)
		return -1;
	if (!e->remove || *before == '\0')
		return save(g, e->path, before, after, e->why, err);
	if (guestfs_remove(g, e->path, err) != 0)
		return -1;
	printf("removed %s: %s\n", e->path, e->why);
	return 0;
}

int
guestedit_apply(struct guestfs *g, const struct guestedit *edits, size_t n,
    struct err *err)
{
	for (size_t i = 0; i < n; i++)
		if (apply(g, &edits[i], err) != 0)
			return -1;
	return 0;
}
