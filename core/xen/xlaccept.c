/* The faults of a definition that show without asking a host: the grammar of
 * tools/libs/util/libxlu_cfg_{l.l,y.y}, and the commonest refusals of
 * tools/xl/xl_parse.c. It also knows what `xl -N create` lets pass, though no
 * start can succeed. xlcfg.c reads what it can; this file is strict.
 * tests/prop/test_xlutil.c compares the grammar with Xen's library. */
#include "core/xen/xlaccept.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/xen/vdev.h"
#include "core/xen/vifspec.h"

/* The other tokens are their own characters. */
enum { END = 0, NAME = 'a', ATOM = '0', INVALID = '?', FAULT_MAX = 160 };

struct lexer {
	const char *p, *end;
	unsigned line; /* of the token */
	char token;
};

static void
skip_all(struct lexer *x, const char *set)
{
	while (x->p < x->end && *x->p != '\0' && strchr(set, *x->p) != NULL)
		x->p++;
}

static bool
skip_word(struct lexer *x, const char *word)
{
	size_t n = strlen(word);

	if ((size_t)(x->end - x->p) < n || memcmp(x->p, word, n) != 0)
		return false;
	x->p += n;
	return true;
}

static char
read_string(struct lexer *x, char quote)
{
	while (x->p < x->end && *x->p != '\n') {
		char c = *x->p++;

		if (c == quote)
			return ATOM;
		if (c == '\\' && x->p < x->end && *x->p != '\n')
			x->p++;
	}
	return INVALID;
}

static char
read_token(struct lexer *x)
{
	char c;

	skip_all(x, " \t");
	if (x->p < x->end && *x->p == '#')
		while (x->p < x->end && *x->p != '\n')
			x->p++;
	if (x->p == x->end)
		return END;
	c = *x->p++;
	if (c >= 'a' && c <= 'z') {
		skip_all(x, "abcdefghijklmnopqrstuvwxyz_.0123456789");
		return NAME;
	}
	if (c >= '0' && c <= '9') {
		skip_all(x, "0123456789abcdefx");
		return ATOM;
	}
	if (c == '"' || c == '\'')
		return read_string(x, c);
	if (c == '*' && skip_word(x, "**")) /* by def_redact */
		return ATOM;
	if (c == '+' && skip_word(x, "="))
		return '=';
	return c != '\0' && strchr(",[]=;\n", c) != NULL ? c : (char)INVALID;
}

static bool
take(struct lexer *x, char token)
{
	if (x->token != token)
		return false;
	x->line += token == '\n';
	x->token = read_token(x);
	return true;
}

/* An atom, or a list of values that may span lines and end with a comma. */
static bool
take_value(struct lexer *x)
{
	size_t depth = 0;
	bool wants_value = true;

	do {
		if (depth > 0 && take(x, '\n'))
			continue;
		if (wants_value && take(x, '[')) {
			depth++;
		} else if (wants_value && take(x, ATOM)) {
			wants_value = false;
		} else if (!wants_value && take(x, ',')) {
			wants_value = true;
		} else if (depth > 0 && take(x, ']')) {
			depth--;
			wants_value = false;
		} else {
			return false;
		}
	} while (depth > 0);
	return true;
}

static bool
find_syntax_error(char out[FAULT_MAX], const struct def *d)
{
	struct lexer x = { d->text, d->text + d->len, .line = 1 };

	x.token = read_token(&x);
	while (x.token != END) {
		if (take(&x, '\n') || take(&x, ';'))
			continue;
		if (take(&x, NAME) && take(&x, '=') && take_value(&x) &&
		    (x.token == END || x.token == '\n' || x.token == ';'))
			continue;
		snprintf(out, FAULT_MAX, "line %u: %s", x.line,
		    x.p[-1] == '\r' ? "DOS line ending" : "syntax error");
		return true;
	}
	return false;
}

#define ACTIONS                                                                \
	"destroy restart rename-restart preserve coredump-destroy "            \
	"coredump-restart soft-reset"

static bool
find_unknown_word(char out[FAULT_MAX], const struct xlcfg *c)
{
	/* xl also takes the beginning of a type or a builder. */
	static const struct {
		const char *key, *words;
	} settings[] = {
		{ "type", "h hv hvm p pv pvh" },
		{ "builder", "h hv hvm g*" },
		{ "on_poweroff", ACTIONS },
		{ "on_reboot", ACTIONS },
		{ "on_watchdog", ACTIONS },
		{ "on_crash", ACTIONS },
		{ "on_soft_reset", ACTIONS },
	};

	for (size_t i = 0; i < sizeof settings / sizeof settings[0]; i++) {
		const char *word = xlcfg_string(c, settings[i].key);

		if (word == NULL || word[0] == '\0' ||
		    globs_match(settings[i].words, word))
			continue;
		snprintf(out, FAULT_MAX, "line %u: unknown value for %s",
		    xlcfg_find(c, settings[i].key)->line, settings[i].key);
		return true;
	}
	return false;
}

static bool
is_number(const char *text)
{
	char *end;

	return text != NULL && strtoll(text, &end, 0) >= 0 && end != text &&
	    *end == '\0';
}

/* xl warns of a value of the wrong kind, and goes on without it. A guest starts
 * without most of them, but needs its disks, and memory or maxmem. */
static bool
find_ignored_need(char out[FAULT_MAX], const struct xlcfg *c)
{
	const struct xlcfg_setting *memory = xlcfg_find(c, "memory");
	const struct xlcfg_setting *disks = xlcfg_find(c, "disk");

	if (memory != NULL && !is_number(xlcfg_string(c, "memory")) &&
	    !is_number(xlcfg_string(c, "maxmem")))
		snprintf(out, FAULT_MAX,
		    "line %u: memory is not a valid number of MiB, such as "
		    "2048",
		    memory->line);
	else if (disks != NULL && !disks->list && disks->v[0][0] != '\0')
		snprintf(out, FAULT_MAX,
		    "line %u: disk is not a list in brackets", disks->line);
	else
		return false;
	return true;
}

static bool
find_bad_vdev(char out[FAULT_MAX], const struct def *d)
{
	for (size_t i = 0; i < d->ndisks; i++) {
		const char *vdev = d->disks[i].vdev;

		if (vdev_disk(vdev) < 0 && !is_number(vdev)) {
			snprintf(out, FAULT_MAX,
			    "%.40s is not a virtual device such as xvdb", vdev);
			return true;
		}
		for (size_t k = 0; k < i; k++)
			if (vdev_same(vdev, d->disks[k].vdev)) {
				snprintf(out, FAULT_MAX, "two disks are %.40s",
				    vdev);
				return true;
			}
	}
	return false;
}

static bool
find_long_vifname(char out[FAULT_MAX], const struct xlcfg_setting *vifs)
{
	for (size_t i = 0; vifs != NULL && vifs->list && i < vifs->n; i++)
		if (vifspec_has_long_name(vifs->v[i])) {
			snprintf(out, FAULT_MAX, "line %u: " VIFSPEC_LONG_NAME,
			    vifs->line);
			return true;
		}
	return false;
}

const char *
xlaccept_fault(struct arena *a, const struct def *d, const struct xlcfg *c)
{
	const struct xlcfg_setting *disks = xlcfg_find(c, "disk");
	const long long maxvcpus = xlcfg_number(c, "maxvcpus");
	const char *uuid = xlcfg_string(c, "uuid");
	char fault[FAULT_MAX];

	if (find_syntax_error(fault, d) || find_unknown_word(fault, c) ||
	    find_ignored_need(fault, c) || find_bad_vdev(fault, d) ||
	    find_long_vifname(fault, xlcfg_find(c, "vif")))
		return arena_strdup(a, fault);
	if (maxvcpus > 0 && maxvcpus < xlcfg_number(c, "vcpus"))
		return "maxvcpus is less than vcpus";
	if (uuid != NULL && uuid_parse(&(struct uuid){ { 0 } }, uuid) != 0)
		return "its uuid is malformed";
	if (disks != NULL && disks->list && d->ndisks < disks->n &&
	    d->ndisks < OBS_DEVICES_MAX)
		return "a disk has no virtual device";
	return NULL;
}
