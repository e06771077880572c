/* Random edits of randomly laid out, commented configurations. libconfig must
 * read the same from the result as from a new file with the intended settings.
 */
#include "tests/lib/unit.h"

#include <stdio.h>
#include <string.h>

#include "backends/config/confread.h"
#include "core/base/mem.h"
#include "core/base/prng.h"
#include "core/config/conf_print.h"
#include "core/config/confedit.h"

enum { SEEDS = 300, EDITS = 20, HOSTS = 4, VALUES = 3 };

/* As it is typed, and as a file has it. */
struct value {
	const char *typed, *written;
};

enum place { TOP, STORAGE, CLUSTER, RULE, HOST, FENCE };

static const struct {
	enum place place;
	const char *name;
	struct value values[VALUES];
} settings[] = {
	{ TOP, "mouse",
	    { { "yes", "true" }, { "false", "false" }, { "off", "FALSE" } } },
	{ STORAGE, "backup_bandwidth",
	    { { "10 MB/s", "\"10M\"" }, { "8192 kbit/s", "\"1000\" \"K\"" },
		{ "1G", "\"1G\"" } } },
	{ CLUSTER, "max_fences",
	    { { "010", "10" }, { "7", "0x7" }, { "1", "1L" } } },
	{ CLUSTER, "shared_paths",
	    { { "/a /b/*", "[ \"/a\", \"/b/*\" ]" }, { "/c", "( \"/c\" )" },
		{ "/d,e", "[\"/d,e\",]" } } },
	{ RULE, "description",
	    { { "\"; read_only = true; #", "\"\\\"; read_only = true; #\"" },
		{ "c:\\new\\", "\"c:\\\\new\\\\\"" },
		{ "/* Grüße @include } )", "\"/* Grüße @include } )\"" } } },
	{ HOST, "port", { { "22", "22" }, { "2222", "2222" }, { "1", "1" } } },
	{ FENCE, "agent",
	    { { "fence_a", "\"fence_a\"" }, { "/bin/b", "\"/bin/b\"" },
		{ "c", "\"\\x63\"" } } },
};

enum { SETTINGS = sizeof settings / sizeof *settings };

/* 0: not set; else one more than the index of its value. */
struct wanted {
	unsigned value[SETTINGS][HOSTS];
	unsigned hosts;
	bool rule;
};

struct writer {
	struct buf text;
	struct prng *random;
	unsigned comments;
	bool plain;
};

static unsigned
below(struct prng *random, unsigned n)
{
	return (unsigned)prng_below(random, n);
}

static void
put(struct writer *w, const char *token)
{
	static const char *const gaps[] = { " ", " ", "\n", "\n\t", "\r\n  ",
		"\t" };

	buf_puts(&w->text, token);
	switch (w->plain ? 9 : below(w->random, 12)) {
	case 0:
		buf_printf(&w->text, " # <%u port = \"1; }>\n", w->comments++);
		break;
	case 1: buf_printf(&w->text, "// <%u /* )>\n", w->comments++); break;
	case 2:
		buf_printf(&w->text, "/* <%u\n\n # , > */", w->comments++);
		break;
	default: buf_puts(&w->text, gaps[below(w->random, 6)]);
	}
}

static void
put_name(struct writer *w, const char *name, const char *value)
{
	put(w, name);
	put(w, below(w->random, 4) == 0 ? ":" : "=");
	put(w, value);
}

static void
put_end(struct writer *w)
{
	put(w, below(w->random, 4) == 0 ? " " : ";");
}

static void
put_settings(struct writer *w, const struct wanted *x, enum place place,
    unsigned host)
{
	for (size_t i = 0; i < SETTINGS; i++)
		if (settings[i].place == place && x->value[i][host] != 0) {
			put_name(w, settings[i].name,
			    settings[i].values[x->value[i][host] - 1].written);
			put_end(w);
		}
}

static void
open_entry(struct writer *w, const char *setting, const char *name)
{
	put(w, "{");
	put_name(w, setting, name);
	put_end(w);
}

static void
close_list(struct writer *w)
{
	put(w, "}");
	put(w, below(w->random, 3) == 0 ? ", )" : ")");
	put_end(w);
}

static void
write_all(struct writer *w, const struct wanted *x)
{
	char name[32];

	buf_init(&w->text, 1 << 20);
	put_name(w, "clusters", "(");
	open_entry(w, "name", "\"c\"");
	put_name(w, "hosts", "(");
	for (unsigned host = 0; host < x->hosts; host++) {
		snprintf(name, sizeof name, "\"h%u.example\"", host);
		put(w, host > 0 ? "}," : "");
		open_entry(w, "name", name);
		put_settings(w, x, HOST, host);
		if (x->value[SETTINGS - 1][host] == 0)
			continue;
		put_name(w, "fence", "({");
		put_settings(w, x, FENCE, host);
		close_list(w);
	}
	close_list(w);
	put_settings(w, x, CLUSTER, 0);
	close_list(w);
	if (x->rule) {
		put_name(w, "vms", "(");
		open_entry(w, "match", "\"db*\"");
		put_name(w, "inherit", "true");
		put_end(w);
		put_settings(w, x, RULE, 0);
		close_list(w);
	}
	if (x->value[1][0] != 0) {
		put_name(w, "storage", "{");
		put_settings(w, x, STORAGE, 0);
		put(w, "}");
	}
	put_settings(w, x, TOP, 0);
}

static void
change_hosts(struct buf *changes, struct wanted *x, bool adds)
{
	if (adds && x->hosts < HOSTS) {
		buf_printf(changes, "host.c/h%u.example.name\th%u.example\n",
		    x->hosts, x->hosts);
		x->hosts++;
	} else if (x->hosts > 1) {
		buf_printf(changes, "host.h%u.example\n", --x->hosts);
		for (size_t i = 0; i < SETTINGS; i++)
			x->value[i][x->hosts] = 0;
	}
}

static void
change(struct buf *changes, struct wanted *x, struct prng *random)
{
	static const char *const keys[] = { "", "storage.", "cluster.c.",
		"vm.db*", "host.", "fence." };
	unsigned i = below(random, SETTINGS), value = below(random, VALUES + 1);
	enum place place = settings[i].place;
	unsigned host = place >= HOST ? below(random, x->hosts) : 0;
	bool whole = value == 0 && (place == RULE || place == FENCE);

	buf_puts(changes, "\n");
	if (below(random, 5) == 0) {
		change_hosts(changes, x, value > 0);
		return;
	}
	if (whole && x->value[i][host] == 0)
		return;
	buf_puts(changes, keys[place]);
	if (place >= HOST)
		buf_printf(changes, "h%u.example", host);
	if (!whole)
		buf_printf(changes, "%s%s", place >= RULE ? "." : "",
		    settings[i].name);
	if (value > 0)
		buf_printf(changes, "\t%s",
		    settings[i].values[value - 1].typed);
	x->value[i][host] = value;
	if (place == RULE)
		x->rule = !whole;
}

static void
read_text(struct conf *c, const char *text)
{
	struct conf_errors errs;

	conf_init(c);
	conf_errors_init(&errs);
	if (confread_text("f", text, strlen(text), c, &errs) != 0)
		fail_msg("line %d: %s\n%s", errs.v->line, errs.v->text, text);
}

static void
assert_says(const char *text, const struct wanted *x, struct prng *random)
{
	struct writer w = { .random = random, .plain = true };
	struct conf edited, written;

	write_all(&w, x);
	read_text(&edited, text);
	read_text(&written, w.text.p);
	if (!conf_equal(&edited, &written))
		fail_msg("%s\nis not\n%s", text, w.text.p);
	conf_free(&edited);
	conf_free(&written);
	buf_free(&w.text);
}

/* Whole, with their openers, and in their order. */
static void
assert_same_comments(const char *before, const char *after)
{
	while ((before = strchr(before, '<')) != NULL) {
		after = strchr(after, '<');
		assert_non_null(after);
		assert_memory_equal(before - 2, after - 2,
		    strcspn(before, ">") + 4);
		before++;
		after++;
	}
	assert_null(strchr(after, '<'));
}

/* In place: the shorter text is the longer one with bytes left out. Only a new
 * value replaces bytes, and those of one token. */
static void
assert_one_change(const char *a, const char *b)
{
	const char *shorter = strlen(a) < strlen(b) ? a : b, *s = shorter;
	size_t head = 0, n = strlen(a), k = strlen(b);

	for (const char *l = shorter == a ? b : a; *l != '\0'; l++)
		s += *s == *l;
	while (a[head] != '\0' && a[head] == b[head])
		head++;
	while (n > head && k > head && a[n - 1] == b[k - 1]) {
		n--;
		k--;
	}
	if (*s != '\0' &&
	    (n - head > 32 || memchr(a + head, '<', n - head) != NULL))
		fail_msg("%s\nbecame\n%s", a, b);
}

static void
edits_keep_the_rest(void **state)
{
	(void)state;
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct prng random;
		struct writer w = { .random = &random };
		struct confdoc d = { .files = NULL };
		struct wanted x = { .hosts = 1 };
		struct buf changes;
		struct err err;

		prng_init(&random, seed);
		buf_init(&changes, BUF_UNLIMITED);
		for (unsigned i = below(&random, 2 * EDITS); i > 0; i--)
			change(&changes, &x, &random);
		write_all(&w, &x);
		confdoc_add_file(&d, "f", w.text.p);
		for (int i = 0; i < EDITS; i++) {
			buf_clear(&changes);
			change(&changes, &x, &random);
			x_replace(&d.files->before, d.files->text);
			if (confedit_apply(&d, changes.p, &err) != 0)
				fail_msg("%s: %s\n%s", changes.p, err.msg,
				    d.files->before);
			assert_says(d.files->text, &x, &random);
			assert_same_comments(w.text.p, d.files->text);
			assert_one_change(d.files->before, d.files->text);
		}
		confdoc_free(&d);
		buf_free(&changes);
		buf_free(&w.text);
	}
}

static void
a_batch_equals_its_lines(void **state)
{
	static const char text[] =
	    "vms = ( { match = \"a\"; }, { match = \"b\"; # kept\n"
	    "  priority = 1;\n}, { match = \"c*\"; },\n{ match = \"d\"; },\n"
	    "{ match = \"c\"; } );\n";
	static const char *const names[] = { "a", "b", "d", "a", "b", "d", "c",
		"c1", "e" };
	static const char *const ends[] = { "priority\t2", "priority\t3",
		"home\tlonger", "home\th", "home" };

	(void)state;
	for (uint64_t seed = 1; seed <= 300; seed++) {
		struct confdoc each = { .files = NULL },
			       all = { .files = NULL };
		struct buf changes = BUF_INIT(BUF_UNLIMITED);
		struct prng random;
		struct err err;
		int rc = 0;

		prng_init(&random, seed);
		confdoc_add_file(&each, "f", text);
		confdoc_add_file(&all, "f", text);
		for (int i = 0; rc == 0 && i < 6; i++) {
			size_t at = changes.len;

			buf_printf(&changes, "vm.%s.",
			    names[below(&random,
				sizeof names / sizeof *names)]);
			buf_printf(&changes, "%s\n",
			    ends[below(&random, sizeof ends / sizeof *ends)]);
			rc = confedit_apply(&each, changes.p + at, &err);
		}
		assert_int_equal(confedit_apply(&all, changes.p, &err), rc);
		assert_string_equal(all.files->text, each.files->text);
		confdoc_free(&each);
		confdoc_free(&all);
		buf_free(&changes);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(edits_keep_the_rest),
		cmocka_unit_test(a_batch_equals_its_lines),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
