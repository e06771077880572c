/* The fake hosts' records of their copies, as host_record.sh has them. */
#include <string.h>

#include "backends/os/clock.h"
#include "backends/step/tool.h"
#include "tests/sweep/fake.h"

#define RECORDS "/var/lib/xendeck-copies/"

static struct arena records_mem;

struct path {
	char text[FAKE_PATH];
};

static struct path
path_of(const char *file)
{
	struct path p;

	snprintf(p.text, sizeof p.text, RECORDS "%s", file);
	return p;
}

bool
fake_record(struct copyrecord *r, const char *host)
{
	const struct fake_file *f = fake_match(host, RECORDS "*");
	const char *text = f != NULL ? fake_text(host, f->path) : "";

	copyrecord_init(r, "", &(struct uuid){ { 0 } });
	return copyrecord_read(r, &records_mem, &text) > 0;
}

void
fake_put_record(const char *host, const struct copyrecord *r)
{
	const struct fake_file *f = fake_match(host, RECORDS "*");
	struct buf text = BUF_INIT(FAKE_CHUNK);
	char uuid[UUID_STR];

	uuid_format(uuid, &r->uuid);
	copyrecord_write(&text, r);
	fake_put_text(host, f != NULL ? f->path : path_of(uuid).text, text.p);
	buf_free(&text);
}

static int
record_get(const struct sweep_call *c)
{
	for (const char *const *file = c->words + 1; *file != NULL; file++) {
		const char *text = fake_text(c->host, path_of(*file).text);

		if (text != NULL)
			return fprintf(c->out, "%s\n%s", *file, text) < 0;
	}
	return fputs("absent\n", c->out) < 0;
}

static int
record_clock(const struct sweep_call *c)
{
	return fprintf(c->out, "%lld\n",
		   (long long)clock_wall_s() + fake_host(c->host)->ahead_s) < 0;
}

/* FILE TEXT NEW-FILE NEW-TEXT; the last two are NULL to remove it. */
static int
replace(const struct sweep_call *c, const char *const *w)
{
	const char *text = fake_text(c->host, path_of(w[0]).text);

	if (strcmp(text != NULL ? text : "-", w[1]) != 0)
		return fake_die(c,
		    "another job has changed the record of this copy; try "
		    "again");
	fake_remove(fake_find(c->host, path_of(w[0]).text));
	if (w[2] != NULL)
		fake_put_text(c->host, path_of(w[2]).text, w[3]);
	return 0;
}

static int
record_put(const struct sweep_call *c)
{
	return replace(c, c->words + 1) != 0 || fputs("written\n", c->out) < 0;
}

static int
record_remove(const struct sweep_call *c)
{
	return replace(c, c->words + 1) != 0 || fputs("removed\n", c->out) < 0;
}

static int
run_words(const struct sweep_call *c, const char *const *words)
{
	struct sweep_call part = *c;

	part.words = words;
	return fake_run(&part);
}

/* TOKEN TIME (COPY DISK)... */
static int
survey_replica(const struct sweep_call *c)
{
	for (const char *const *w = c->words + 3; *w != NULL; w += 2) {
		const struct fake_file *mark;
		char pattern[FAKE_PATH];

		snprintf(pattern, sizeof pattern, "*/xdrep.%s.*..%s",
		    c->words[2], strrchr(w[1], '/') + 1);
		mark = fake_match(c->host, pattern);
		run_words(c, TOOL_ARGV("names", w[1]));
		run_words(c,
		    TOOL_ARGV("unchanged", w[0],
			mark != NULL ? mark->path : ""));
	}
	return 0;
}

/* Three records, the definition, and (COPY DISK)... */
static int
promote(const struct sweep_call *c)
{
	const char *const *pairs = c->words + 10;

	if (replace(c, c->words + 1) != 0)
		return 1;
	for (const char *const *w = pairs; *w != NULL; w += 2)
		if (run_words(c, TOOL_ARGV("idle", w[0])) != 0)
			return 1;
	fake_put_text(c->host, c->words[7], c->words[9]);
	for (const char *const *w = pairs; *w != NULL; w += 2)
		if (run_words(c, TOOL_ARGV("rename", w[0], w[1])) != 0)
			return 1;
	return replace(c, c->words + 3) != 0 || fputs("written\n", c->out) < 0;
}

const struct sweep_fake fake_record_ops[] = {
	{ "promote", promote },
	{ "record_clock", record_clock },
	{ "record_get", record_get },
	{ "record_put", record_put },
	{ "record_remove", record_remove },
	{ "survey_replica", survey_replica },
	{ NULL, NULL },
};
