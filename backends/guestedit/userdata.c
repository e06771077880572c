/* Checks the user data that a new VM gives to cloud-init. cloud-init boots
 * without data whose header it does not know, or that PyYAML's safe_load
 * refuses. That is stricter than libyaml's parser: it takes no tab between
 * tokens, and it resolves aliases and tags. */
#include "backends/guestedit/userdata.h"

#include <stdio.h>
#include <string.h>

#include "backends/guestedit/yamlwalk.h"
#include "backends/step/textfile.h"
#include "core/base/buf.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/base/usertext.h"

#define SPACE " \t\r\n\f\v"
/* libyaml gets this private character for each tab. It then shows up in a plain
 * scalar, or as an error, wherever PyYAML refuses a tab. */
#define TAB       "\xee\x80\x80"
#define NO_BREAK  "\xc2\xa0"
#define NO_TABS   "it has a tab; use blanks"
#define NO_BREAKS "it has a no-break space; use plain blanks"
#define DATE      "[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]"

enum { ANCHORS_MAX = 1000 };

struct check {
	enum yamlwalk_kind root; /* that it must have */
	const char *anchors[ANCHORS_MAX];
	size_t nanchors;
	struct arena mem;
	const char *why; /* the first objection */
	size_t line;
};

/* As convert_string in cloudinit/user_data.py; but a script may mention it. */
bool
userdata_is_mime(const char *text)
{
	if (str_begins_in_any_case(text, "Content-Type:"))
		return true;
	for (; *text != '\0' && *text != '\n' && *text != '#';
	     text = str_next_line(text))
		if (str_begins_in_any_case(text, "MIME-Version:"))
			return true;
	return false;
}

static bool
has_anchor(const struct check *c, const char *name)
{
	for (size_t i = 0; i < c->nanchors; i++)
		if (str_same(c->anchors[i], name))
			return true;
	return false;
}

static bool
is_known_tag(const char *tag)
{
	const char *name = str_after(tag, "tag:yaml.org,2002:");

	return str_same(tag, "!") ||
	    (name != NULL &&
		globs_match("null bool int float binary timestamp omap pairs "
			    "set str seq map merge",
		    name));
}

static bool
is_wrong_date(const char *text)
{
	static const int days[] = { 31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30,
		31 };
	int year, month, day;

	if (!globs_match(DATE, text) ||
	    sscanf(text, "%4d-%2d-%2d", &year, &month, &day) != 3)
		return false;
	return year == 0 || month < 1 || month > 12 || day < 1 ||
	    day > days[month - 1] - (month == 2 && year % 4 != 0);
}

static const char *
objection_to_plain(const struct yamlwalk_node *n)
{
	if (strstr(n->value, TAB) != NULL)
		return NO_TABS;
	if (str_begins(n->value, NO_BREAK) ||
	    strstr(n->value, ":" NO_BREAK) != NULL)
		return NO_BREAKS;
	if (n->in_brackets && strchr(n->value, '?') != NULL)
		return "in brackets, a text with ? needs quotes";
	if (n->tag == NULL && !n->is_key && globs_match("= <<", n->value))
		return "a lone = or << needs quotes";
	if (n->tag == NULL && is_wrong_date(n->value))
		return "that date does not exist; a text needs quotes";
	return NULL;
}

/* Why cloud-init would not use the text as it is meant; or NULL. */
static const char *
objection(const struct check *c, const struct yamlwalk_node *n)
{
	const char *key = n->nkeys > 0 ? n->keys[n->nkeys - 1] : "";
	const bool is_value = !n->is_root && !n->is_key && !n->is_item;
	const char *why = n->is_plain ? objection_to_plain(n) : NULL;

	if (why != NULL)
		return why;
	if (n->document > 1)
		return "a second document has begun; delete the line ---";
	if (n->is_root && n->kind != c->root &&
	    !(n->is_plain && *n->value == '\0'))
		return c->root == YAMLWALK_MAP ? "expected KEY: VALUE" :
						 "expected a list";
	if (n->is_key && (n->kind == YAMLWALK_LIST || n->kind == YAMLWALK_MAP))
		return "a key must be a text; {{ }} needs quotes, or the "
		       "header ## template: jinja";
	if (n->kind == YAMLWALK_ALIAS && !has_anchor(c, n->value))
		return "no anchor has that name; a text that begins with * "
		       "needs quotes";
	if (n->anchor != NULL && has_anchor(c, n->anchor))
		return "an earlier anchor has that name";
	if (n->anchor != NULL && c->nanchors == ANCHORS_MAX)
		return "it has too many anchors";
	if (n->tag != NULL && !is_known_tag(n->tag))
		return "its tag is unknown; a text that begins with ! needs "
		       "quotes";
	if (is_value && n->kind == YAMLWALK_SCALAR && str_same(key, "<<"))
		return "expected an alias after <<";
	/* cloud-init would keep that value, and drop the admin's key. */
	if (is_value && n->nkeys == 1 && str_same(key, "ssh_authorized_keys") &&
	    n->kind != YAMLWALK_LIST && n->kind != YAMLWALK_ALIAS)
		return "expected a list of keys";
	return NULL;
}

static int
visit(void *arg, const struct yamlwalk_node *n)
{
	struct check *c = arg;

	c->line = n->line;
	if ((c->why = objection(c, n)) != NULL)
		return -1;
	if (n->anchor != NULL)
		c->anchors[c->nanchors++] = arena_strdup(&c->mem, n->anchor);
	return 0;
}

/* The number of the first line with those bytes, from that line on; or 0. */
static size_t
find_line(const char *text, size_t from, const char *bytes)
{
	const char *at = text;

	while (from-- > 1)
		at = str_next_line(at);
	at = strstr(at, bytes);
	return at != NULL ? usertext_line_at(text, (size_t)(at - text)) : 0;
}

static int
check_yaml(const char *text, enum yamlwalk_kind root, struct err *err)
{
	struct buf marked = BUF_INIT(BUF_UNLIMITED);
	struct check c = { .root = root };
	struct err invalid;
	size_t line;
	int rc;

	if (yamlwalk_need(err) != 0)
		return -1;
	for (const char *s = text; *s != '\0'; s++)
		buf_add(&marked, *s == '\t' ? TAB : s,
		    *s == '\t' ? strlen(TAB) : 1);
	rc = yamlwalk(marked.p, visit, &c, &line, &invalid);
	buf_free(&marked);
	arena_free(&c.mem);
	if (rc == 0)
		return 0;
	if (c.why == NULL) {
		const size_t joined = find_line(text, 1, ":" NO_BREAK);

		/* Such a key is only a text, which fails in the next line. */
		c.line = line =
		    joined > 0 && joined + 1 == line ? joined : line;
		c.why = invalid.msg;
		if (find_line(text, line, "\t") == line)
			c.why = NO_TABS;
		else if (find_line(text, line, NO_BREAK) == line)
			c.why = NO_BREAKS;
	} else if (str_same(c.why, NO_TABS)) {
		c.line = find_line(text, c.line, "\t");
	}
	return err_set(err, ERR_USAGE,
	    "line %zu is not valid for cloud-init: %.300s", c.line, c.why);
}

/* The headers are those of cloudinit/handlers/__init__.py. */
int
userdata_check(const char *text, struct err *err)
{
	static const char *const unchecked[] = { "#!", "#include",
		"#cloud-boothook", "#part-handler", "#cloud-config-jsonp",
		"## template: jinja" };
	const char *header = text + strspn(text, SPACE);

	if (userdata_is_mime(header))
		return 0;
	for (size_t i = 0; i < sizeof unchecked / sizeof *unchecked; i++)
		if (str_begins_in_any_case(header, unchecked[i]))
			return 0;
	if (str_begins_in_any_case(header, "#cloud-config-archive"))
		return check_yaml(text, YAMLWALK_LIST, err);
	if (str_begins_in_any_case(header, "#cloud-config"))
		return check_yaml(text, YAMLWALK_MAP, err);
	return err_set(err, ERR_USAGE,
	    "line %zu: expected text that begins with #cloud-config, #! or "
	    "another of cloud-init's headers",
	    usertext_line_at(text, (size_t)(header - text)));
}

/* cloud-init finds a header after empty lines, but the kernel finds no #!. */
const char *
userdata_read(struct arena *a, const char *path, struct err *err)
{
	const char *text = textfile_read(a, path, USERDATA_MAX, "UTF-8", err);

	if (text == NULL)
		return NULL;
	if (userdata_check(text, err) == 0)
		return text + strspn(text, SPACE);
	err_prefix(err, "%.150s", path);
	return NULL;
}
